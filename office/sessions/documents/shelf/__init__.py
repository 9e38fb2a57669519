"""Serves the live screens the documents that a person may read, page by page."""
