"""Search everywhere: what slices offer, the index of their tables, and the page."""
