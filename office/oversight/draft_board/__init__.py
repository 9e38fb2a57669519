"""Follows a draft resolution or a report to its session: who owes what, and by when.

A *duty* is what a body owes for a draft: advice on its registration, its file, or the committee's
*appraisal*. To *assign* a draft is to name that committee. A *proposal* is a planned resolution's
entry in the library, which has no number yet.
"""
