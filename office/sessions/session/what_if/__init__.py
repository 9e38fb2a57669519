"""A calculator that shows the outcome of a vote from typed figures."""
