"""Checks a draft against the library: its citations, the bodies it names and what it amends."""
