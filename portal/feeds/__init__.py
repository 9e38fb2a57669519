"""Feeds and calendars to subscribe to."""
