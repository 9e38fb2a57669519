"""Tests of `office.council`."""
