"""Tests of `media/forwarding/`."""
