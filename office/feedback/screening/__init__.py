"""The centre's list of reports, their screening, and all that it does to a case but check answers."""
