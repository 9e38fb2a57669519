"""Tests of the next session's form."""
