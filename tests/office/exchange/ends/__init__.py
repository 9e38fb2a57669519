"""Tests of office/exchange/ends."""
