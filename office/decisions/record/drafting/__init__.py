"""Drafts the minutes from an account. Every paragraph names the events that it rests on."""

from office.decisions.record.drafting.lines import DraftParagraph, SpeechText, Wording
from office.decisions.record.drafting.minutes import draft

__all__ = ["DraftLine", "SpeechText", "Wording", "draft"]
