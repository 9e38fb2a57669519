"""Resolutions with their force, and how far each article is carried out."""
