"""Tests of the public pages of sessions."""
