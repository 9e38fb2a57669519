"""The report of a month, a quarter or a year: counted once, printed, and mailed on its day."""
