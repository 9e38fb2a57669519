"""Tests of the portal's search."""
