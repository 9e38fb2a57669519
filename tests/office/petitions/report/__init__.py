"""Tests of office/petitions/report."""
