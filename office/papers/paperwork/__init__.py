"""Papers that a module words from its records, with one page to edit, sign and issue them.

A module is a feature of the office, such as opinions or personnel.
"""
