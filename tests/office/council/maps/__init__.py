"""Tests of villages and maps."""
