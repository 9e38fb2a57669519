"""Tests of hub/meeting/speaking."""
