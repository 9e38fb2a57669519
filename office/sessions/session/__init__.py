"""The pages that prepare a session and work with its journal."""
