"""The documents of a session: what they are, their versions, and who may read them.

A version is issued when it is released to its readers. It is withheld if its agenda item is a state
secret or closed business. A paper item is such a secret item: its documents exist on paper only.
"""
