"""Tests of office/sessions/members."""
