"""What citizens report on the spot, from the first photo to their word that it is solved."""
