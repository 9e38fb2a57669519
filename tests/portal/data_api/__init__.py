"""Tests of `portal/data_api`."""
