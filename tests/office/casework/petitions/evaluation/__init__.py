"""Tests of office/casework/petitions/evaluation."""
