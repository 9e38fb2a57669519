"""Tests of `office.planning`."""
