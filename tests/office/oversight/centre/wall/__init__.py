"""Tests of the centre's wall."""
