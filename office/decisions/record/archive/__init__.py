"""One folder that holds a whole session and needs nothing else to be read or checked."""
