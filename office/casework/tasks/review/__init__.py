"""Marks the open tasks whose source has changed, until somebody decides about them."""
