"""The page on which an administrator installs the speech and similarity models."""
