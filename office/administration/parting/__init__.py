"""Part two people who were taken for one, and join them again.

`earlier` keeps the id that they shared, and `later` is the new one. Ballots stay under the id that
cast them.
"""
