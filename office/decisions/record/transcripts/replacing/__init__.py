"""Applies one correction to all speeches of a session."""
