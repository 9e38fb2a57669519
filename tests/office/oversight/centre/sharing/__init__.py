"""Tests of sharing totals."""
