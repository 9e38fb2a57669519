"""The media process, a selective forwarding unit (SFU), and the tools for its recordings."""
