"""Imports the cases that a city has kept elsewhere, and remembers where each came from."""
