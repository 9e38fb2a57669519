"""Tests of `media/broadcast/`."""
