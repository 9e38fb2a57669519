"""The province's own vector map, for whoever asks to see it."""
