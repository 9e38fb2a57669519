"""Tests of escalation and explanations."""
