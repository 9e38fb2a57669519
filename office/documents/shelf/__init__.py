"""What the live screens fetch: the documents a person may read, page by page."""
