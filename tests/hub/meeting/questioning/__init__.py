"""Tests of hub/meeting/questioning."""
