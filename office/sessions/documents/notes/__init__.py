"""A reader's own notes, highlights, ink, reading places and speech. Nobody else gets them.

Notes are stored encrypted. A note's `revision` rises with each save, so that a tablet finds what it
lacks. A speech is a note that belongs to no document.
"""
