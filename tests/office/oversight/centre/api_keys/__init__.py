"""Tests of `office/oversight/centre/api_keys`."""
