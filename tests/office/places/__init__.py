"""Tests of office/places."""
