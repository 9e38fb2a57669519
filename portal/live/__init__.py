"""The sitting under way: its band on the first page, and its own page."""
