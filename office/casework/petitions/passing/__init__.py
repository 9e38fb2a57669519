"""Petitions that a commune passes up to its province, and the answers that come back."""
