"""Letters are never published, but the holder of a letter's code can see its status."""
