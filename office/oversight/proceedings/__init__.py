"""The papers of a body's meeting, and the tasks, promises and agenda items that they lead to.

A body is a group that holds meetings, such as the Standing Committee or a committee.
"""
