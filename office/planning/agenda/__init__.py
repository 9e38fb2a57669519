"""The links from the office's matters to their agenda items.

A matter is a piece of business, such as a draft resolution, that needs a place on an agenda.
"""
