"""Creates or updates a session from files, after a preview, or from a form."""
