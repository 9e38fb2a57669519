"""Compares texts by meaning, with a model that runs in a child process.

A text's *vector* is its meaning as the model encodes it, followed by a weight for each topic.
"""
