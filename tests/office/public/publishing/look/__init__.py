"""Tests of the council's look."""
