"""Feedback from citizens."""
