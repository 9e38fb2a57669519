"""Publishes where to meet delegates: voters' meetings and days of reception."""
