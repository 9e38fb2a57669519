"""Tests of office/casework/petitions/triage."""
