"""Matches a new list's people with known ones, so that cards and PINs stay with their owners."""
