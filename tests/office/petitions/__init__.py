"""Tests of office/petitions."""
