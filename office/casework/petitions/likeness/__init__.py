"""Petitions that are one matter, or several: finding, merging and splitting them.

A pair is two petitions that look alike, and a verdict is a person's decision on them. A merged
petition is answered and counted with its head, the one that it went into. A repeat raises an
earlier matter again and counts on its own. A term is a word or phrase, weighted by how much it says
about the matter.
"""
