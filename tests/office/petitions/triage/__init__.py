"""Tests of office/petitions/triage."""
