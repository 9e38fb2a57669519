"""Shows any past moment of a session on any of its screens, from the journal alone."""
