"""The directory of bodies on the axis, with their old and new identifiers."""
