"""Tests of `office/feedback/old_cases`."""
