"""One search over all that the portal shows."""
