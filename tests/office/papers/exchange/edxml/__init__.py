"""Tests of office/papers/exchange/edxml."""
