"""Tests of the bodies' rules."""
