"""Tests of `office.public`."""
