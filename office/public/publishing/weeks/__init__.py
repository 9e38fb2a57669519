"""Publishes the weekly work schedule."""
