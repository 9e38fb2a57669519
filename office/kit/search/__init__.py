"""Office-wide search: its sources, index and results page.

A *source* is one kind of result, and a *hit* one result. A *folded* word has no case or diacritics.
A text's *terms* are its words as the index stores them.
"""
