"""Votes from preparing to declaring: ballots, counts, amendments and series."""
