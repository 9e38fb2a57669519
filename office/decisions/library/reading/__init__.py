"""Reads an act from its text. Nothing here touches a file or the database."""
