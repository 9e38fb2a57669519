"""Tests of the public pages of delegates."""
