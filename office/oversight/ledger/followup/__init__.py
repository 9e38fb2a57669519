"""The report to a session on earlier promises, owed answers and supervision conclusions."""
