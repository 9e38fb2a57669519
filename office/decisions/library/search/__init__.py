"""Answers a question with passages of the acts."""
