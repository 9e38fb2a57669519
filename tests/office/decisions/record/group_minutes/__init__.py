"""Tests of the groups' minutes."""
