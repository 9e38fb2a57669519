"""Sound and picture of the sitting, as far as the hub has released them."""
