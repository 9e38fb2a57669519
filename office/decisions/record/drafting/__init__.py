"""Drafts the minutes from an account. Every line names the events that it rests on."""

from office.decisions.record.drafting.lines import DraftLine, SpeechText, Wording
from office.decisions.record.drafting.minutes import draft

__all__ = ["DraftLine", "SpeechText", "Wording", "draft"]
