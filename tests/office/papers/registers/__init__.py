"""Tests of what both registers share."""
