"""Tests of hub/meeting/rules."""
