"""The arithmetic of verifiable ballots. The hub checks public data with it and holds no secret."""
