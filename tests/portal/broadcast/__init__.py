"""The public broadcast."""
