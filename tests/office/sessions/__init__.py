"""Tests of `office.sessions`."""
