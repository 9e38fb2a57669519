"""Tests of "Meet now" and its call."""
