"""Tests of reading an act from its text."""
