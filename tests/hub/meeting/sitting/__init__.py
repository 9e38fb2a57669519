"""Tests of hub/meeting/sitting."""
