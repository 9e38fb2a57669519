"""Tests of office/casework/petitions/report."""
