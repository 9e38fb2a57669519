"""Tests of portal/lookup."""
