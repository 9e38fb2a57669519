"""Parses and renders files.

It runs in a limited child process of the worker, without a database.
"""
