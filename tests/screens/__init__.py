"""Tests that play desk, tablets and wall together, or check all screens alike."""
