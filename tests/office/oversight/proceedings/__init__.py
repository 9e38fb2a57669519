"""Tests of the papers of the bodies' meetings."""
