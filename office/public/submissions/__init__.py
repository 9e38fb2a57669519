"""What citizens send through the portal, sealed and tracked by a code, and requests about it."""
