"""A reader's own notes, highlights, ink, reading places and speech. Nobody else gets them."""
