"""Search through the titles and pages of all documents."""
