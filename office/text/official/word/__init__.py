"""Writes official papers as DOCX, and reads Word files back."""
