"""Tests of the giving of tasks."""
