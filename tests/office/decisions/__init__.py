"""Tests of `office.decisions`."""
