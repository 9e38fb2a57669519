"""Tests of the life of resolutions."""
