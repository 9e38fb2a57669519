"""The roster and the sessions: lists from files, a proposed roster, and a session's delegates.

The roster is the council's dated register of delegates and their posts.
"""
