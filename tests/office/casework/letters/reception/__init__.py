"""Tests of the reception of citizens."""
