"""A simulator of the axis, on which made-up bodies answer."""
