"""Tests that a body's meeting is private until it is published."""
