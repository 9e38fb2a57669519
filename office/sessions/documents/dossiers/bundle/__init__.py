"""The whole session as one ZIP."""
