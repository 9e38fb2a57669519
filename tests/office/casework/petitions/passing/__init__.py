"""Tests of passing petitions up."""
