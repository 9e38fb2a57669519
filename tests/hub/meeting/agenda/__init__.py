"""Tests of hub/meeting/agenda."""
