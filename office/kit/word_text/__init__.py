"""Turns the signs of Word into text, alike for its files, its clipboard and its printed pages."""
