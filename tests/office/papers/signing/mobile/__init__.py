"""Tests of signing on the phone."""
