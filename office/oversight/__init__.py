"""Holding bodies to account: supervision, questioning, conclusions, drafts due, and the figures.

It may import `kit`, `council`, `text`, `sessions`, `papers`, `planning`, `decisions` and
`casework`.
"""
