"""Work that was decided: who does what by when, and how far it is."""
