"""Letters are never published. Whoever holds the slip of one learns where it stands."""
