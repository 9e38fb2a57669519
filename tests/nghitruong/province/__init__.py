"""Tests of a province's server."""
