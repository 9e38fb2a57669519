"""The links from the office's matters to their agenda items.

A matter is some business, such as a draft resolution, that needs a place on an agenda.
Its subject is its key, such as `draft:12`.
"""
