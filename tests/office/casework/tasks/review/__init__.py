"""Tasks whose source has changed."""
