"""Field visits of a supervision: their plan, the notes and photos taken there, and the record.

An *entry* is one note or photo, and the *record* is the visit's minutes.
"""
