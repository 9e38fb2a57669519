"""Calling a session or a meeting: creating it, notices and invitations, replies, and calendars.

It may import `kit`, `council`, `text`, `sessions` and `papers`.
"""
