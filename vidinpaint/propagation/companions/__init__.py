"""People and things that touch a mask and stay: their edge is kept, and the ground beside them is cleared of smears."""
