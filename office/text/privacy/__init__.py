"""Finds personal data in a text that is about to be published."""
