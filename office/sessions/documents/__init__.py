"""The documents of a session: what they are, their versions, and who may read them."""
