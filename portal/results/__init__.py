"""Macros and words that the pages of resolutions, promises and petitions share."""
