"""Voters' questions during a questioning session, in a queue that the secretariat moderates."""
