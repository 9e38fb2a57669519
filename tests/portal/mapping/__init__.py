"""Tests of the public map."""
