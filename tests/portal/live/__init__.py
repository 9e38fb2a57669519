"""The sitting under way on the public pages."""
