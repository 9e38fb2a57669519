"""Tests of setting up meetings and inviting people."""
