"""How the office reaches delegates between sittings: their own pages, and letters by e-mail."""
