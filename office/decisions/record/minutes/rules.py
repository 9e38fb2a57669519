"""Applies manual edits to the drafted paragraphs, and finds those that somebody should look at.

Edits must change neither the counts that a paragraph takes from the journal, nor its verdict on
whether a vote passed.
"""

import re
import unicodedata
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from enum import StrEnum, auto

from msgspec import Struct, field
from msgspec.structs import replace

from hub.meeting.kinds import Stage
from office.decisions.record.account import Account
from office.decisions.record.drafting.wording import DraftParagraph
from office.decisions.record.personal_reasons import Reasons, without_reasons
from office.kit.fingerprints import fingerprint_of
from office.papers.paperwork.rewording import keeps_counts
from office.text.official.document import Paragraph, Picture, Runs, Style, Table
from office.text.official.inline_styles import normalize_runs

UNWRITABLE = re.compile("[\x00-\x08\x0e-\x1b\ud800-\udfff\ufffe\uffff]")  # in a DOCX
SPACES = re.compile(r"[^\S\u00a0]+")


class Finding(StrEnum):
    """What holding an edit against the journal has found. All but the last refuse the edit."""

    COUNTS_FIXED = auto()
    TITLE_FIXED = auto()
    COUNT_ADDED = auto()
    UNCOMPARED = auto()  # its words may state a count or a verdict

    @property
    def key(self) -> str:
        """The catalogue key of the sentence that explains a refusal."""
        return f"minutes.{self}"


class ManualEdit(Struct, frozen=True, kw_only=True):
    """A paragraph as somebody changed, inserted or deleted it. `original` is the text they saw."""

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
    """A paragraph as it reads now; without text if it is deleted.

    `hand` is its manual edit, if any, and `source` its text without that edit.
    """

    paragraph: DraftParagraph = field(name="line")
    source: str
    hand: ManualEdit | None = None
    settled: bool = False  # the edit is part of a paper that is issued
    counted: DraftParagraph | None = None  # the journal's own figures or item heading, if edited
    finding: Finding | None = None  # of a pending edit

    @property
    def differs(self) -> bool:
        """Whether its figures or its verdict are not the journal's."""
        return self.counted is not None and changes_counts(self, self.paragraph.text)

    @property
    def pending(self) -> bool:
        """Whether it has an edit that is not issued yet."""
        return self.hand is not None and not self.settled

    @property
    def is_uncompared(self) -> bool:
        """Whether the secretary must confirm its edit before submitting."""
        return self.pending and self.finding is Finding.UNCOMPARED

    @property
    def warning(self) -> str:
        """Why somebody should look at its edit, as the end of a catalogue key; else empty.

        "moved": the drafted text has changed since the edit. "lost": the drafted paragraph is gone.
        "figures": the edit contradicts the journal. "uncompared": it may do so.
        """
        if self.hand is None or self.settled:
            return ""
        if self.hand.original != self.source:
            return "moved" if self.source else "lost"
        if self.is_uncompared:
            return "uncompared"
        return "figures" if self.differs or self.finding else ""

    @property
    def seen(self) -> str:
        """The fingerprint that a form carries, to notice a change meanwhile."""
        return fingerprint_paragraph(self.paragraph.block)


def changes_counts(entry: Entry, words: str) -> bool:
    """Return whether new words for a paragraph would change its counts, verdict or people."""
    counted = entry.counted or entry.paragraph
    if not counted.figures:
        return False
    has_verdict = all(verdict in words for verdict in counted.bold)
    return not (has_verdict and keeps_counts(counted.text, words))


def tidy(raw_value: str) -> str:
    return SPACES.sub(" ", unicodedata.normalize("NFC", UNWRITABLE.sub("", raw_value))).strip()


def normalize_paragraph(paragraph: Paragraph) -> Paragraph:
    """Return a paragraph without the differences that Word may introduce by itself."""
    if not (text := tidy(paragraph.text)) or paragraph.inset:
        return Paragraph(text, inset=paragraph.inset if text else None)
    normalized = normalize_runs(replace(paragraph, text=text, key=""))
    phrases = {tidy(value) for value in normalized.bold if normalized.style is Style.BODY}
    return replace(
        normalized, bold=tuple(sorted(phrase for phrase in phrases if phrase and phrase in text))
    )


def fingerprint_paragraph(paragraph: Paragraph) -> str:
    """Return the fingerprint of a normalized paragraph.

    A paragraph without formatted runs, a table or a picture is hashed in the older shape, so that
    files exported before those existed still match.
    """
    normalized = normalize_paragraph(paragraph)
    first = {
        "type": "Paragraph",
        "text": normalized.text,
        "style": normalized.style,
        "bold": normalized.bold,
        "key": "",
    }
    return fingerprint_of(normalized if normalized.runs or normalized.inset else first)


def paragraphs_of(entries: Iterable[Entry]) -> list[DraftParagraph]:
    return [entry.paragraph for entry in entries if entry.paragraph.text]


def fingerprint_minutes(entries: Iterable[Entry]) -> str:
    """Return the fingerprint of all paragraphs, which is what the secretary approves.

    The journal's paragraph is left out: its count grows with events that change no other paragraph.
    """
    return fingerprint_of(
        [paragraph.block for paragraph in paragraphs_of(entries) if paragraph.key != "journal"]
    )


def apply_edits(base: Sequence[Entry], edits: Sequence[ManualEdit]) -> list[Entry]:
    """Return the paragraphs with these edits, which come oldest first. No edit is dropped."""
    by_key, known = (
        {manual_edit.key: manual_edit for manual_edit in edits},
        {entry.paragraph.key for entry in base},
    )
    below: dict[str, list[Entry]] = defaultdict(list)
    for edit in (manual_edit for manual_edit in edits if manual_edit.key not in known):
        paragraph = DraftParagraph(key=edit.key, text="", events=(edit.event,), item=edit.item)
        anchor = edit.after if edit.after in known else _nearest(base, edit)
        below[anchor].append(_changed(Entry(paragraph, ""), edit))
        known.add(edit.key)
    waiting = [_changed(entry, by_key.get(entry.paragraph.key)) for entry in reversed(base)]
    entries = []
    while waiting:
        entries.append(waiting.pop())
        waiting += below[entries[-1].paragraph.key]  # the newest stands right below its paragraph
    return [entry for entry in entries if entry.paragraph.text or entry.source]


def _nearest(base: Sequence[Entry], edit: ManualEdit) -> str:
    """Return the key of the paragraph after which to put an edit whose own paragraph is gone."""
    paragraphs = [entry.paragraph for entry in base]
    earlier = [paragraph for paragraph in paragraphs if paragraph.events[0] <= edit.event]
    of_item = [paragraph for paragraph in earlier if paragraph.item == edit.item]
    return (of_item or earlier or paragraphs)[-1].key


def _changed(entry: Entry, edit: ManualEdit | None) -> Entry:
    if edit is None:
        return entry
    was = entry.paragraph
    paragraph = replace(was, text=edit.text, style=edit.style, bold=edit.bold)
    paragraph = replace(paragraph, runs=edit.runs, inset=edit.inset)
    is_fixed = was.figures or was.key.startswith("item:")
    drafted = replace(was, text=entry.source) if is_fixed else None
    return Entry(paragraph, was.text, edit, counted=entry.counted or drafted)


def screened(entries: Iterable[Entry], reasons: Reasons) -> list[Entry]:
    """Return the paragraphs without these reasons. One that held any loses its formatting."""

    def without_them(paragraph: DraftParagraph) -> DraftParagraph:
        words = without_reasons(paragraph.text, reasons)
        return (
            paragraph
            if words == paragraph.text
            else replace(paragraph, text=words, runs=(), inset=None)
        )

    def edit_without(edit: ManualEdit) -> ManualEdit:
        was, now = (without_reasons(words, reasons) for words in (edit.original, edit.text))
        return replace(edit, original=was, text=now)

    return [
        replace(
            entry,
            paragraph=without_them(entry.paragraph),
            source=without_reasons(entry.source, reasons),
            hand=entry.hand and edit_without(entry.hand),
            counted=entry.counted and without_them(entry.counted),
        )
        for entry in entries
    ]


def of_closed_sittings(
    account: Account, paragraphs: Iterable[DraftParagraph]
) -> Iterator[DraftParagraph]:
    """Yield the paragraphs, except those of sittings that were open throughout."""
    wanted = {f"sitting:{sitting.id}": bool(sitting.private) for sitting in account.export.sittings}
    wanted["part:end"] = keep = True
    for paragraph in paragraphs:
        if keep := wanted.get(paragraph.key, keep):
            yield paragraph


def is_over(account: Account) -> bool:
    sittings = account.export.sittings
    closed = [sitting.stage is Stage.CLOSED for sitting in sittings]
    return any(closed) and (all(closed) or account.export.session.stage is Stage.CLOSED)
