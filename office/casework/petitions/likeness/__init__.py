"""Petitions that are one matter, or several: finding, merging and splitting them."""
