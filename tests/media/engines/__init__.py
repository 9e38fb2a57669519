"""Tests of `media/engines/`."""
