"""Rights outside a session."""
