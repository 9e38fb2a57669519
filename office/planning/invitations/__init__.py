"""Sets up the bodies' meetings, repeats them, invites people and takes their replies."""
