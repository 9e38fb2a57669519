"""Tests of pages that are redrawn."""
