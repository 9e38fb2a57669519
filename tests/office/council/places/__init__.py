"""Tests of office/council/places."""
