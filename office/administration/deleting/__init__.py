"""Deletes a session that never opened."""
