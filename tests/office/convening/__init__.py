"""Tests of office/convening."""
