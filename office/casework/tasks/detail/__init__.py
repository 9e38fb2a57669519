"""The page of one task, and all that is decided there."""
