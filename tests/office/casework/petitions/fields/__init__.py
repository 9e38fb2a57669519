"""Tests of office/casework/petitions/fields."""
