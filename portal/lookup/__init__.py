"""One field for every code, and the pages of a petition and of a letter."""
