"""Drafts the minutes from an account. Every paragraph names the events that it rests on.

A text block is a standard sentence of the minutes, which the office may reword.
"""
