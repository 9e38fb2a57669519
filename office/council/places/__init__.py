"""The province's communes, with the days on which each had its name.

A former commune's *successor*, or heir, is the one into which it was merged or renamed.
"""
