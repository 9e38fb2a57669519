"""Tests of `office/accounts`."""
