"""Edits a copy of an office file where LibreOffice would lose what was saved or show too much."""
