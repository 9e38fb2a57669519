"""Whoever does the work sees it, reports on it and asks for more time."""
