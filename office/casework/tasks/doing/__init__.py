"""Whoever does the work sees it, reports on it and asks for more time.

The visitor (`who`) is a signed-in user, the holder of a link (a secret URL for one task), or a
clerk who types in a report that came `on_paper`. Their role is `lost` once the task changes hands.
"""
