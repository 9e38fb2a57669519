"""Follows a draft resolution or a report to its session: who owes what, and by when."""
