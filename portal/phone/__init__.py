"""Reporting from a phone: photo, place, kind, send."""
