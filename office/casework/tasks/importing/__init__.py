"""Imports the open tasks of an earlier register."""
