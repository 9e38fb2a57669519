"""Tests of written questions."""
