"""Tests of the words of speeches."""
