"""Tests of `office/oversight/centre`."""
