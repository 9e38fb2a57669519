"""Tests of office/sessions/session."""
