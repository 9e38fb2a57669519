"""Tests of office/petitions/evaluation."""
