"""Tests of the first-run guide and the way to the first ballot."""
