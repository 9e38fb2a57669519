"""Delegates with their attendance, votes and speeches, and where to meet them."""
