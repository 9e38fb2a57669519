"""Marks the open tasks whose source has changed, until somebody decides about them.

The mark is the task's `source_change`. It stays until the task is kept, updated or withdrawn.
"""
