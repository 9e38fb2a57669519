"""Compares a council that took something back with one in which it never happened."""
