"""Tests of corrections in a whole session."""
