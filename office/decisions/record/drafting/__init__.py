"""Drafts the minutes from an account. Every line names the events that it rests on.

An account is a session's verified record, reduced to what its readers may know. A line is one
paragraph of the minutes.
"""

from office.decisions.record.drafting.lines import DraftLine, SpeechText, Wording
from office.decisions.record.drafting.minutes import draft

__all__ = ["DraftLine", "SpeechText", "Wording", "draft"]
