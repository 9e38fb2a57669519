"""Tests of the items' briefs."""
