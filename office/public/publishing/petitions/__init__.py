"""Petitions as the public reads them."""
