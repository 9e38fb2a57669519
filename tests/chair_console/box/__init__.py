"""Verifiable votes at the desk and on the wall."""
