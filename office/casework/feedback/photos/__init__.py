"""Stores photos without their metadata, and lets the centre cover parts and approve them."""
