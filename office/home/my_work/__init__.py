"""A delegate's home page, which a card and PIN open."""
