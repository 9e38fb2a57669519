"""Tests of what follows from personnel results."""
