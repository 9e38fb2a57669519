"""The checks behind the health page and `nghitruong doctor`, and the alerts that they raise.

A finding is one result of a check. A measure is one requirement of the system's legal security
level, 2 or 3.
"""
