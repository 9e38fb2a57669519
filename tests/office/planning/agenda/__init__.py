"""Tests of the links from matters to agenda items."""
