"""Tests of field visits."""
