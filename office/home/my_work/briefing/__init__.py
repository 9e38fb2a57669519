"""The sheet with which a delegate prepares to meet voters."""
