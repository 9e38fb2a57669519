"""Creates or updates a session from files, after a preview, or from a form.

The target is the stored session that an import replaces, and the lender the one whose people it
reuses. `before` is the target, or else the council's current session.
"""
