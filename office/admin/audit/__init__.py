"""The audit log: its page, its export, and its way to a collector."""
