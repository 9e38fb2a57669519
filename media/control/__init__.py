"""The control socket between hubs and media processes: messages, server and client."""
