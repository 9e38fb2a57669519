"""Creates the council's next session from one form, in which only the day must be typed."""
