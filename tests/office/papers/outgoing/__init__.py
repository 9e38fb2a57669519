"""Tests of the outgoing register."""
