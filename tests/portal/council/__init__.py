"""Tests of what all public pages share."""
