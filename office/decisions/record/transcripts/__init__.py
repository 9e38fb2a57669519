"""The words of each speech: written by a machine, corrected by listening, found by search.

A passage is a few consecutive sentences of a transcript. A transcript is confirmed once a person
has checked it. Hints are names and terms that the speech model gets as its prompt.
"""
