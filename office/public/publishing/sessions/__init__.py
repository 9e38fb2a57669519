"""Publishes a session: its notice, agenda, documents, speeches, votes and delegates."""
