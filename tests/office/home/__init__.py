"""Tests of `office.home`."""
