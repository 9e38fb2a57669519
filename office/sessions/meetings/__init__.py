"""Meetings of the Standing Committee, the committees and the other bodies."""
