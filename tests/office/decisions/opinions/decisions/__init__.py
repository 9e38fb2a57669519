"""Tests of decisions in writing."""
