"""Tests of hub/meeting/votes."""
