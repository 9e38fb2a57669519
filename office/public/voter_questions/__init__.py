"""Voters' questions during a questioning session, in a queue that the secretariat moderates.

A question has the id of its submission. A group is a set of questions that the secretariat handles
as one, under one wording.
"""
