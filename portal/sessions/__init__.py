"""Published sessions: agenda, documents, speeches, votes and questioning."""
