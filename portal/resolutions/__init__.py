"""Resolutions with their legal status, and how far each article is carried out."""
