"""Time limits: the table of rules with their legal basis, and the calendar of working days."""
