"""Matters that somebody must answer by a date: petitions, citizens' letters and reports, tasks.

It may import `kit`, `council`, `text`, `sessions`, `papers`, `planning` and `decisions`.
"""
