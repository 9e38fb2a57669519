"""Tests of the import of acts."""
