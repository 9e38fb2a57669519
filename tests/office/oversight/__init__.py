"""Tests of `office.oversight`."""
