"""Rows from a file into an office table: the good ones go in, the others wait in the preview.

Nothing is imported here, because the child process that reads a file would have to load it.
"""
