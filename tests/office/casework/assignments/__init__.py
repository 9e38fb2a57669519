"""Tests of what petitions, tasks and feedback share."""
