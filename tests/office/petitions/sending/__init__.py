"""Tests of sending petitions."""
