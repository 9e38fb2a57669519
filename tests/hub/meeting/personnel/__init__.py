"""Tests of hub/meeting/personnel."""
