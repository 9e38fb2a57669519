"""What changed between two versions, clause by clause, and the reasons given for it."""
