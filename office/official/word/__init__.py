"""The DOCX, out and back in."""
