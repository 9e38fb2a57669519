"""Units, who holds which post in them, and who stands in for whom.

An *appointment* is a post, or a deputyship for one. A merger's *heir* is the unit that takes over.
"""
