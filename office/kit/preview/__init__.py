"""The preview of any import: rows to look over, what the clerk decides, and what is remembered."""
