"""Tests of `media/engines/embedded/`."""
