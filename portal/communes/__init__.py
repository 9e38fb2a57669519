"""The portals of a province's communes."""
