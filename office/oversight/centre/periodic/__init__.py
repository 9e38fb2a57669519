"""The report of a month, a quarter or a year: counted once, printed, and mailed on its day.

A report is *frozen* when its figures are stored, never to change. Its `edition` is the version of
the wording with which it must always print.
"""
