"""The National Assembly delegation: its members, and its workspace in the shared modules."""
