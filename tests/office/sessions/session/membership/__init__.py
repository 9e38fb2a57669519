"""The roster and the sessions."""
