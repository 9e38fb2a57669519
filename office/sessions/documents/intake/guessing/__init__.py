"""Guesses what a file is from its first page and its name. Pure: no database, no files."""
