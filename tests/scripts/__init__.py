"""Tests of the scripts for contributors."""
