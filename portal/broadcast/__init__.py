"""Live sound and picture of the sitting, as far as the hall's server (the hub) releases them."""
