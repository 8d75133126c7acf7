"""Text that is tilted, or written in a column: it is searched for in a view of the clip in which it is level."""
