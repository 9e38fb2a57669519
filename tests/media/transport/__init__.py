"""Tests of `media/transport/`."""
