"""Tests of the office's database."""
