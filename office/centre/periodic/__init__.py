"""The report of a month, a quarter or a year: frozen, printed, and sent on its day."""
