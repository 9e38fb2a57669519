"""The library in the search boxes."""
