"""Serve all councils of a province on one server, each with its own processes and folder."""
