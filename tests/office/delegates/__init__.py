"""Tests of office/delegates."""
