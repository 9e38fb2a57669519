"""Tests of comparing texts by meaning."""
