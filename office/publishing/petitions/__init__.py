"""Petitions as the public reads them, and where a letter stands."""
