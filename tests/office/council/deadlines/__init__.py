"""Tests of office/council/deadlines."""
