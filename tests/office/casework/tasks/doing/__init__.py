"""Tests of doing a task."""
