"""Tests of the bodies' meetings."""
