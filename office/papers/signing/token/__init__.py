"""A USB token: the agent on the signer's PC, and the hub's side of the exchange."""
