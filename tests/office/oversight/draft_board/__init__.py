"""Tests of the board of drafts."""
