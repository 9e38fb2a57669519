"""Tests of office/casework/petitions."""
