"""Tests of the page of a task."""
