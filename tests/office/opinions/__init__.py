"""Tests of office/opinions."""
