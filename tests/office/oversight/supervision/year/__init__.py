"""Tests of the supervision year."""
