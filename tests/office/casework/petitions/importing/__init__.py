"""The import of petitions."""
