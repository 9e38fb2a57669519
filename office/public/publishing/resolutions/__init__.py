"""Resolutions as the public reads them."""
