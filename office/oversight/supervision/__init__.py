"""The yearly programme of supervision, each from its delegation to its closed tasks.

A *delegation* is the team that carries a supervision out, for its *overseer*. The notice announces
it to the supervised bodies, and its annex, the *outline*, says what they must report on. A paper is
*locked* while it is being signed and once it is issued, and has a *typed number* if it was issued
elsewhere.
"""
