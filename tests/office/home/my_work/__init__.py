"""Tests of a delegate's home page."""
