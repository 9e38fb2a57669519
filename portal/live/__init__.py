"""The sitting under way: its section on the home page (the band), and its own page."""
