"""Tests of the papers that modules word."""
