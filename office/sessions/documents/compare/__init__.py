"""What changed between two versions, clause by clause, and the reasons given for it.

A table's head is its rows of column titles. A text's letters are that text without spaces.
"""
