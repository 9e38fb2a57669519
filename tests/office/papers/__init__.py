"""Tests of `office.papers`."""
