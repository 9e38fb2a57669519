"""Imports the open letters of an earlier register."""
