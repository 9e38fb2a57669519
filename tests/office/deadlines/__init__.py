"""Tests of office/deadlines."""
