"""The minutes of a discussion group, for its secretary and chair to sign."""
