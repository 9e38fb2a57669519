"""Tests of office/petitions/fields."""
