"""Tests of `office/centre/api_keys`."""
