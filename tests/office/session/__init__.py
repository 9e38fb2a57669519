"""Tests of office/session."""
