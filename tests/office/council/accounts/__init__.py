"""Tests of `office/council/accounts`."""
