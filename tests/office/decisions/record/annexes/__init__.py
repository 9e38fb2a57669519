"""Tests of the annexes and extracts."""
