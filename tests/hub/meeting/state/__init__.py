"""Tests of hub/meeting/state."""
