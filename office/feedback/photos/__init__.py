"""Keeps photos without their metadata, and lets the centre cover and pass them."""
