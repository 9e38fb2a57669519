"""Tests of `media/control/`."""
