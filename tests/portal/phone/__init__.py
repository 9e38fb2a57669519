"""Tests of reporting from a phone."""
