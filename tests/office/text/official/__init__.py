"""Tests of the official form."""
