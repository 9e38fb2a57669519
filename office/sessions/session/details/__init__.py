"""Corrects a session's titles, hours, venue or kind without importing it again."""
