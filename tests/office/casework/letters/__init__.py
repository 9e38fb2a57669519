"""Tests of citizens' letters."""
