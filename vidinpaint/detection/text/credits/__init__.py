"""Rolling credits: many lines that move up or down as one sheet."""
