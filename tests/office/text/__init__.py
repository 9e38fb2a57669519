"""Tests of `office.text`."""
