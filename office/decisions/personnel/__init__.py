"""The papers and the roster's changes that follow from elections and reliefs from office.

A relief removes somebody from a post. A result has fallen once it is annulled or replaced. A higher
authority must ratify (approve) some decisions.
"""
