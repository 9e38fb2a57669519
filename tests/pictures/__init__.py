"""The manual's pictures, taken of the real product by `make pictures`."""
