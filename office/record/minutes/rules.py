"""Lays the changes made by hand over the lines, and finds those that somebody should look at."""

from __future__ import annotations

import re
import unicodedata
from collections import defaultdict
from typing import TYPE_CHECKING

from msgspec import Struct
from msgspec.structs import replace

from hub.meeting.kinds import Stage
from office.kit.fingerprints import fingerprint_of
from office.official.document import Paragraph, Picture, Runs, Style, Table
from office.official.inline_styles import normalize_runs
from office.paperwork.rewording import keeps_counts
from office.record.drafting import DraftLine

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Sequence

    from office.record.account import Account

VERDICT = re.compile(r"(không |chưa |)(?:được )?(thông qua|trúng cử)|(kết quả[^.;]* hủy)")
UNWRITABLE = re.compile("[\x00-\x08\x0e-\x1b\ud800-\udfff\ufffe\uffff]")  # in a DOCX
SPACES = re.compile(r"[^\S\u00a0]+")


class ManualEdit(Struct, frozen=True, kw_only=True):
    """One line as somebody changed, inserted or deleted it; `original` is what they began with."""

    key: str
    after: str
    item: str
    event: int
    original: str
    text: str
    style: Style
    bold: tuple[str, ...]
    reason: str
    author: str
    at: int
    runs: Runs = ()
    inset: Table | Picture | None = None


class Entry(Struct, frozen=True):
    """A line as it reads now, without text if it is deleted, and as it would without the hand."""

    line: DraftLine
    source: str
    hand: ManualEdit | None = None
    settled: bool = False  # the hand is part of a paper that is issued
    counted: DraftLine | None = None  # the journal's own line, once a hand has touched its figures

    @property
    def differs(self) -> bool:
        """Whether its figures or its verdict are not the journal's."""
        return self.counted is not None and changes_counts(self, self.line.text)

    @property
    def pending(self) -> bool:
        return self.hand is not None and not self.settled

    @property
    def warning(self) -> str:
        """The end of the key that says why somebody should look at it."""
        if self.hand is None or self.settled:
            return ""
        if self.hand.original != self.source:
            return "moved" if self.source else "lost"
        return "figures" if self.differs else ""

    @property
    def seen(self) -> str:
        """What a form carries, to find out whether the line has changed meanwhile."""
        return mark(self.line.paragraph)


def changes_counts(entry: Entry, words: str) -> bool:
    """Whether these words for a line would change its counts, its verdict or the people in it."""
    counted = entry.counted or entry.line
    if not counted.figures:
        return False
    has_verdict = all(verdict in words for verdict in counted.bold)
    return not (has_verdict and keeps_counts(counted.text, words))


def overturns_result(above: DraftLine | None, words: str) -> bool:
    """Whether a new line gives another verdict for the result right above it."""
    if not (above and above.figures and above.bold):
        return False
    said, declared = (set(VERDICT.findall(line.casefold())) for line in (words, above.text))
    return bool(said - declared)


def tidy(raw_value: str) -> str:
    """Return one paragraph, however it was typed or pasted."""
    return SPACES.sub(" ", unicodedata.normalize("NFC", UNWRITABLE.sub("", raw_value))).strip()


def normalize_paragraph(paragraph: Paragraph) -> Paragraph:
    """Return a paragraph without what a way through Word may change by itself."""
    if not (text := tidy(paragraph.text)) or paragraph.inset:
        return Paragraph(text, inset=paragraph.inset if text else None)
    own = normalize_runs(replace(paragraph, text=text, key=""))
    phrases = {tidy(value) for value in own.bold if own.style is Style.BODY}
    return replace(
        own, bold=tuple(sorted(phrase for phrase in phrases if phrase and phrase in text))
    )


def mark(paragraph: Paragraph) -> str:
    """Files that went out before there were runs and insets still have the same marks."""
    own = normalize_paragraph(paragraph)
    first = {"type": "Paragraph", "text": own.text, "style": own.style, "bold": own.bold, "key": ""}
    return fingerprint_of(own if own.runs or own.inset else first)


def lines_of(entries: Iterable[Entry]) -> list[DraftLine]:
    return [entry.line for entry in entries if entry.line.text]


def mark_of_all(entries: Iterable[Entry]) -> str:
    """Mark what is approved. The journal's count grows with events that change no other line."""
    return fingerprint_of([line.paragraph for line in lines_of(entries) if line.key != "journal"])


def with_hands(base: Sequence[Entry], hands: Sequence[ManualEdit]) -> list[Entry]:
    """Return the lines with the changes, which come oldest first. None of them is dropped."""
    own, known = (
        {manual_edit.key: manual_edit for manual_edit in hands},
        {entry.line.key for entry in base},
    )
    below: dict[str, list[Entry]] = defaultdict(list)
    for hand in (manual_edit for manual_edit in hands if manual_edit.key not in known):
        line = DraftLine(key=hand.key, text="", events=(hand.event,), item=hand.item)
        anchor = hand.after if hand.after in known else _nearest(base, hand)
        below[anchor].append(_changed(Entry(line, ""), hand))
        known.add(hand.key)
    waiting = [_changed(entry, own.get(entry.line.key)) for entry in reversed(base)]
    entries = []
    while waiting:
        entries.append(waiting.pop())
        waiting += below[entries[-1].line.key]  # the newest stands right below its line
    return [entry for entry in entries if entry.line.text or entry.source]


def _nearest(base: Sequence[Entry], hand: ManualEdit) -> str:
    """Place a change whose line the journal no longer has."""
    lines = [entry.line for entry in base]
    earlier = [line for line in lines if line.events[0] <= hand.event]
    return (
        [draft_line for draft_line in earlier if draft_line.item == hand.item] or earlier or lines
    )[-1].key


def _changed(entry: Entry, hand: ManualEdit | None) -> Entry:
    if hand is None:
        return entry
    was = entry.line
    line = replace(was, text=hand.text, style=hand.style, bold=hand.bold)
    line = replace(line, runs=hand.runs, inset=hand.inset)
    return Entry(line, was.text, hand, counted=entry.counted or (was if was.figures else None))


def of_closed_sittings(account: Account, lines: Iterable[DraftLine]) -> Iterator[DraftLine]:
    """Leave out the sittings that were open throughout: the open minutes tell them."""
    wanted = {f"sitting:{sitting.id}": bool(sitting.private) for sitting in account.export.sittings}
    wanted["part:end"] = keep = True
    for line in lines:
        if keep := wanted.get(line.key, keep):
            yield line


def is_over(account: Account) -> bool:
    """Say whether the last sitting is closed."""
    sittings = account.export.sittings
    closed = [sitting.stage is Stage.CLOSED for sitting in sittings]
    return any(closed) and (all(closed) or account.export.session.stage is Stage.CLOSED)
