"""Who in a new list is somebody the house knows: cards and PINs stay with their people."""
