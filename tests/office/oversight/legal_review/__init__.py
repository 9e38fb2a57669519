"""Tests of the review of acts."""
