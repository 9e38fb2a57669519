"""Import rows from a file. Valid rows are stored, and the others stay in the preview.

This module imports nothing, because the child process that parses a file would have to load it.

A *draft* is an upload under review. An *identity* is the hash by which a duplicate is recognized.
"""
