"""The pages on which each body's rules are set."""
