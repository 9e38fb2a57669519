"""What came of the petitions, in figures and as the report to the session."""
