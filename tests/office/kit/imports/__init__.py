"""Tests of what all imports share."""
