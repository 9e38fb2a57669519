"""The audit log: its page, its export, and its forwarding to a syslog server."""
