"""Tests of the way from bytes to grids."""
