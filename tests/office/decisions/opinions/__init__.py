"""Tests of office/decisions/opinions."""
