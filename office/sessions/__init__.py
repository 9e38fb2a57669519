"""A session or a body's meeting as the hall runs it: its agenda, people, seats and documents.

It may import `kit`, `council` and `text`.
"""
