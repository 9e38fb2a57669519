"""Tests of office/kit."""
