"""Whole sessions led by nothing but the gold key."""
