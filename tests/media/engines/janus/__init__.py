"""Tests of `media/engines/janus/`."""
