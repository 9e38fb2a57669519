"""The centre's list of reports, their screening, and what it does to a case."""
