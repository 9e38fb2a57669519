"""Which packets may pass, and their path from a producer to its consumers."""
