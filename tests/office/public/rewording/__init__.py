"""Tests of the list of texts to reword."""
