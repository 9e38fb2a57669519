"""The reports' files on the portal."""
