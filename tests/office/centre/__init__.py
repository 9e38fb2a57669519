"""Tests of `office/centre`."""
