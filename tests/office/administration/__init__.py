"""Tests of `office.administration`."""
