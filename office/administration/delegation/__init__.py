"""The National Assembly delegation: its members, and its workspace in the shared modules.

The delegation is the province's members of the National Assembly (deputies), whom the same Office
serves.
"""
