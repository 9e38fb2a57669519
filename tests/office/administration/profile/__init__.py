"""Tests of the council's profile and modules."""
