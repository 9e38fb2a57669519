"""Suggestions that the office gives to the desk, the console that runs a body's meeting.

The desk also works if the office does not answer.
"""
