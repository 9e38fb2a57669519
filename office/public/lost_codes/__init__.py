"""Finds what a citizen has sent, and replaces a code that they have lost."""
