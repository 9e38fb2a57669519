"""Promises made to the council, and what has become of each."""
