"""The product as its users get it, on a machine that nobody has prepared."""
