"""Reads tables from files as offices keep them; every import brings its own rules as data."""
