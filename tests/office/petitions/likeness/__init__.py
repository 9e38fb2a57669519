"""Tests of like petitions."""
