"""Tests of hub/meeting/media."""
