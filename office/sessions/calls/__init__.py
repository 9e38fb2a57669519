"""Starts an online meeting without notice: "Meet now"."""
