"""The council's profile: its level, name and place, and the modules that it uses.

A *module* is a group of slices that a council can switch off.
"""
