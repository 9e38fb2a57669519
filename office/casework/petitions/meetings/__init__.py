"""Delegates meet their voters, and what the voters ask for is typed: there or at the counter.

A line is one petition as the clerk types it during a meeting. The laptop gives it a key, and a
revision number that grows with each edit. An invitation gets a new edition whenever its details or
its delegates change.
"""
