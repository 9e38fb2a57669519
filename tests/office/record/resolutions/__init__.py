"""Tests of the resolutions."""
