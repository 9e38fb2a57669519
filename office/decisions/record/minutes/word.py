"""Takes the minutes back from Word. Each changed paragraph becomes an edit with a reason.

A file's origin says which paper it was exported from, with fingerprints (marks) of each paragraph's
text and format at that time.
"""

from collections import Counter
from collections.abc import Iterator, Sequence

from msgspec.structs import replace
from sqlalchemy import Connection

from hub.catalogue import text
from hub.errors import UserError
from office.decisions.record.account import Account
from office.decisions.record.minutes import handouts, operations, paper
from office.decisions.record.minutes.checks import JournalCheck
from office.decisions.record.minutes.operations import ParagraphEdit
from office.decisions.record.minutes.queries import load_settings, minutes_of
from office.decisions.record.minutes.rules import (
    fingerprint_paragraph,
    normalize_paragraph,
    paragraphs_of,
)
from office.kit.changes import Change
from office.kit.fingerprints import fingerprint_of
from office.papers.paperwork.file_changes import FileChange, Source
from office.papers.paperwork.vote_claims import cues_in
from office.papers.paperwork.word import ChosenChanges, WordTarget
from office.text.official.document import (
    Block,
    Official,
    Origin,
    Paragraph,
    Picture,
    ReturnedBody,
    Table,
)
from office.text.official.marks import format_mark, text_mark


class MinutesTarget(WordTarget):
    needs_reason = True
    takes_details = False

    def __init__(self, account: Account, language: str, path: str = "", reason: str = "") -> None:
        self.account, self.language, self.path, self.reason = account, language, path, reason

    def load(self, connection: Connection) -> Official:
        """Return the current minutes as a paper, or refuse while they are locked."""
        self.minutes = minutes = minutes_of(connection, self.account, self.language)
        if minutes.course.under_way:
            raise UserError("minutes.locked")
        self.entries = [entry for entry in minutes.entries if entry.paragraph.text]
        self.check = JournalCheck(self.account, minutes.entries)
        recipients = load_settings(connection, self.language).recipients
        return paper.official_of(minutes, minutes.entries, recipients, 0)

    def prepare(self, connection: Connection, returned: ReturnedBody) -> ReturnedBody:
        """Return an uploaded body as paragraphs, with its stated or noted origin."""
        paragraphs = paragraphs_in(returned.blocks, self.language)
        origin = returned.origin or self._noted_origin(connection, paragraphs)
        return replace(returned, blocks=list(paragraphs), origin=origin)

    def _noted_origin(
        self, connection: Connection, paragraphs: Sequence[Paragraph]
    ) -> Origin | None:
        """Rebuild the origin of a file from release 0.4, from the fingerprints stored at export.

        The keys of its paragraphs say which export it was. Without keys, only check that the file
        is of these minutes, and return None.
        """
        named = Counter(
            paragraph.key.partition(":")[0] for paragraph in paragraphs if paragraph.key
        )
        if not named:
            handouts.require_own(connection, self.account, paragraphs)
            return None
        marks = handouts.marks_of(connection, self.account, named.most_common(1)[0][0])
        current = (paragraph.block for paragraph in paragraphs_of(self.entries))
        known = {
            fingerprint_paragraph(paragraph): paragraph for paragraph in (*paragraphs, *current)
        }
        return Origin(
            paper.origin_of(self.account),
            tuple(
                text_mark(known[fingerprint]) if fingerprint in known else fingerprint
                for fingerprint in marks
            ),
            tuple(
                format_mark(known[fingerprint]) if fingerprint in known else ""
                for fingerprint in marks
            ),
        )

    def refusal(self, change: FileChange) -> str:
        """Return why a change in the file cannot be taken, as a catalogue key; else nothing."""
        entry, secret = self.entries[max(0, change.at - (change.old is None))], self.account.secret
        # A paragraph that is gone here may have gone because its item became a secret.
        returns_paragraph = change.old is None and change.source in (Source.HERE, Source.BOTH)
        if entry.paragraph.item in secret or (secret and returns_paragraph):
            return "minutes.on_paper"
        new = change.new if isinstance(change.new, Paragraph) else Paragraph("")
        finding = self.check.refusal(entry if change.old else None, entry.paragraph, new)
        return finding.key if finding else ""

    def questioned(self, taken: ChosenChanges) -> Iterator[str]:
        """Yield the written paragraphs that add words about a vote or attendance."""
        for change in taken.changes:
            if not self.refusal(change) and cues_in(change.new_text) - cues_in(change.old_text):
                yield change.new_text

    def store(self, tx: Change, taken: ChosenChanges) -> None:
        operations.save_edits(
            tx, self.minutes, list(self._edits_of(taken.changes, tx.now)), self.reason
        )

    def _edits_of(self, changes: Sequence[FileChange], now: int) -> Iterator[ParagraphEdit]:
        """Yield an edit for each change.

        A new paragraph is anchored to the paragraph above it. One inserted at the very top goes
        below the first heading.
        """
        above, done = self.entries[0].paragraph.key, 0
        for change in changes:
            if change.at > done:
                above = self.entries[change.at - 1].paragraph.key
            done = max(done, change.at + (change.old is not None))
            new = change.new if isinstance(change.new, Paragraph) else Paragraph("")
            if change.old is None:
                key = f"hand:{fingerprint_of((now, change.id, above))}"
                yield ParagraphEdit(key, new, after=above)
                above = key
                continue
            entry = self.entries[change.at]
            if entry.seen != fingerprint_paragraph(new):
                yield ParagraphEdit(entry.paragraph.key, new, entry.seen)
            above = entry.paragraph.key if new.text else above


def paragraphs_in(blocks: Sequence[Block], language: str = "vi") -> list[Paragraph]:
    """Return a body as paragraphs. A table or a picture is one paragraph."""
    paragraphs = (
        block if isinstance(block, Paragraph) else _paragraph_of(block, language)
        for block in blocks
    )
    return [paragraph for paragraph in paragraphs if normalize_paragraph(paragraph).text]


def _paragraph_of(inset: Table | Picture, language: str) -> Paragraph:
    """Return a table or picture as one paragraph, with a text that describes it."""
    if isinstance(inset, Table):
        rows = ("; ".join(filter(None, row)) for row in (inset.heads, *inset.rows))
        words = text(language, "minutes.table", words=" | ".join(filter(None, rows)))
    else:
        words = f"{text(language, 'minutes.picture')} {inset.description}"
    return Paragraph(words, inset=inset)
