"""Tests of office/members."""
