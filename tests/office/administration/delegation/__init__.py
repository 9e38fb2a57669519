"""Tests of the National Assembly delegation."""
