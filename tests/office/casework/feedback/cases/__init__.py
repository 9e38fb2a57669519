"""Tests of answering and checking."""
