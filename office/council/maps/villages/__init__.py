"""The register of villages, for those who report without a position."""
