"""Tests of the incoming register."""
