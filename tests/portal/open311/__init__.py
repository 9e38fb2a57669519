"""Tests of `portal/open311`."""
