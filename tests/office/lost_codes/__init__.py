"""Tests of `office.lost_codes`."""
