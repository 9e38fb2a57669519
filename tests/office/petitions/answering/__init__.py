"""Tests of answering petitions."""
