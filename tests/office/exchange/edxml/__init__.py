"""Tests of office/exchange/edxml."""
