"""The pages that prepare a session and work with its journal.

A plan is all that a session is created from: details, sittings, items, people and rooms.
Respondents are the office holders who answer the delegates' questions.
"""
