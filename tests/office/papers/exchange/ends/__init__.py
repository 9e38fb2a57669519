"""Tests of office/papers/exchange/ends."""
