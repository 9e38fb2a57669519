"""The rules of verifiable secret ballots; their arithmetic is in `hub.verifiable`."""
