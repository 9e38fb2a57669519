"""People's accounts, devices, displays and the audit trail.

*Duties*, or `standing` roles, are the staff roles that an account has outside any session. A
device's *mark* is the short id that it shows.
"""
