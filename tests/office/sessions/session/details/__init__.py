"""Tests of correcting a session."""
