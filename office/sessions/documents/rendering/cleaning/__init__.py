"""Removes hidden content: from an office file before LibreOffice gets it, and from a PDF."""
