"""Audio and video on the product's screens, in real browsers."""
