"""Finds in a text the reasons that tell of a person, and takes them out.

They are why somebody was absent, late or left, why the chair was taken over, and why somebody was
left off a ballot. Minutes do not state them, but those of earlier releases did, and so may edits
and Word files that were made from those.
"""

import re
import unicodedata
from collections.abc import Iterable
from functools import cache

from msgspec import Struct

from hub.catalogue import LANGUAGES, text
from hub.meeting.base import Event
from hub.meeting.sitting.attendance import AttendanceRecorded
from hub.meeting.sitting.rooms import PresidingHandedOver
from hub.meeting.state.meeting import Meeting
from hub.meeting.votes.vote_start import VotePrepared
from office.kit.fingerprints import fingerprint_of

DISTINCT_WORDS = 4  # a shorter reason, such as "công tác", is also an ordinary phrase


class Trace(Struct, frozen=True):
    """What finds a reason in a text, without telling it: its length and its fingerprint."""

    length: int
    fingerprint: str


Reasons = dict[str, list[Trace]]  # by the name that stands beside them


def trace_of(reason: str) -> Trace:
    """Return the trace of a reason as a sentence would quote it."""
    words = _plain(reason).rstrip(".;, ")
    return Trace(len(words), fingerprint_of(words.lower()))


def note_reasons(reasons: Reasons, event: Event, meeting: Meeting) -> None:
    """Add the personal reasons that an event records. `meeting` is the state after it."""
    given: list[tuple[str, str]] = []
    if isinstance(event, AttendanceRecorded):
        given = [(meeting.people[person].name, event.reason) for person in event.people]
    elif isinstance(event, PresidingHandedOver):
        given = [(meeting.people[event.to].name, event.reason)]
    elif isinstance(event, VotePrepared) and event.sheet:
        given = [(entry.name, entry.reason) for entry in event.sheet.excluded]
    for name, reason in given:
        if any(map(str.isalpha, reason)):
            traces = reasons.setdefault(_plain(name), [])
            traces += {trace_of(reason)}.difference(traces)


def states_any(line: str, reasons: Reasons) -> bool:
    """Return whether a paragraph or a table's row gives one of these reasons."""
    plain = _plain(line)
    return bool(_in_brackets(plain, reasons) or _beside_name(plain, reasons)) or (
        _without_takeover(plain) != plain
    )


def without_reasons(line: str, reasons: Reasons) -> str:
    """Return a paragraph without these reasons. One that has none is returned unchanged."""
    if not reasons:
        return line
    plain = _plain(line)
    left = _without_takeover(plain)
    for words in _in_brackets(left, reasons):
        left = left.replace(f" ({words})", "")
    for words in _beside_name(left, reasons):
        if len(words.split()) >= DISTINCT_WORDS:
            left = left.replace(words, "…")
    return line if left == plain else left


def _in_brackets(line: str, reasons: Reasons) -> list[str]:
    """Return the reasons that stand in brackets. Their person may have been renamed since."""
    starts = [match.end() for match in re.finditer(r" \(", line)]
    traces = {trace for own in reasons.values() for trace in own} if starts else ()
    return _matching(
        (line[start : start + trace.length], trace)
        for start in starts
        for trace in traces
        if line.startswith(")", start + trace.length)
    )


def _beside_name(line: str, reasons: Reasons) -> list[str]:
    """Return the reasons that stand anywhere in a line that names their person."""
    traces = {trace for name, own in reasons.items() if name in line for trace in own}
    starts = [match.start() for match in re.finditer(r"(?<!\w)\S", line)] if traces else ()
    return _matching(
        (line[start : start + trace.length], trace) for start in starts for trace in traces
    )


def _matching(tried: Iterable[tuple[str, Trace]]) -> list[str]:
    """Return the texts that fit their traces, the longest first, since it may hold another."""
    found = {words for words, trace in tried if fingerprint_of(words.lower()) == trace.fingerprint}
    return sorted(found, key=len, reverse=True)


def _without_takeover(line: str) -> str:
    """Return a line without its last sentence, if that says why the chair was taken over."""
    for opening in _takeover_openings():
        line = line.partition(opening)[0]
    return line


@cache
def _takeover_openings() -> list[str]:
    return [f" {text(language, 'record.taken_over', reason='')}" for language in LANGUAGES]


def _plain(words: str) -> str:
    return " ".join(unicodedata.normalize("NFC", words).split())
