"""Field visits of a supervision: their plan, the notes and photos taken there, and the record."""
