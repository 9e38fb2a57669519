"""Each person's calendar, the council's, and the weekly work schedule."""
