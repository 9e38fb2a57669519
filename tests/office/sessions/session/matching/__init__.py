"""Tests of who is who in a list that comes in again."""
