"""Tests of office/planning/convening."""
