"""Promises as the public reads them."""
