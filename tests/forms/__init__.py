"""Tests that check every form of the office and the portal."""
