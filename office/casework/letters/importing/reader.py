"""Turns the rows of an imported spreadsheet into citizens' letters. It runs in a child process.

An ordinary row surely holds no denunciation, so the preview may show it. Where a cell is unclear,
the reader puts a question to the user, and uses the answer when the file is read again. A letter's
identity is a keyed digest of its day, writer and summary.
"""

import hmac
import re
from collections import defaultdict
from datetime import date
from functools import cached_property
from typing import NamedTuple

import msgspec
from msgspec.structs import replace

from hub.catalogue import text
from office.casework.letters.identity import FIELDS, Writer, mask_writer
from office.casework.letters.importing.preview import SEALED, conceal
from office.casework.letters.importing.records import OldLetter
from office.casework.letters.importing.wording import DENOUNCING, STATES, kind_in, split_writer
from office.casework.letters.rules import PROTECTED, Kind, State
from office.casework.petitions.importing.spellings import Spellings
from office.kit.database.rows import Values
from office.kit.doubles import wording
from office.kit.imports.draft import DUPLICATE, ImportDraft, ImportRecord
from office.kit.imports.readers import FormReader, leave_out_finished, reject, reject_future
from office.kit.imports.surroundings import join_merged_rows
from office.kit.tabular.blocks import Block
from office.kit.tabular.cells import format_value
from office.kit.tabular.grid import Grid
from office.kit.tabular.review import KEEP, SKIP, UNDECIDED, Choice
from office.kit.tabular.rows import Row
from office.kit.tabular.states import read_state
from office.kit.tabular.times import extract_times
from office.kit.tabular.words import COMMON, normalize_text, search_words
from office.text.privacy.redaction import MASK

_ORDER = tuple(State)
_SHORTEST_ANSWER = 120  # a longer text is an answer, whatever it mentions
_KIND_HEADING = re.compile(
    r"(?:các )?(?:đơn )?(?:(?:khiếu nại|tố cáo|kiến nghị|phản ánh)[, ]*)+(?:(?:năm )?20\d\d)?", re.I
)
_NOBODY = "^(đơn )?(nặc danh|khuyết danh|không (rõ|ghi|có)( họ)?( tên)?)$"


class KnownLetter(NamedTuple):
    """A stored letter or an earlier row of the file, against which duplicates are found."""

    code: str  # empty for a row of this file
    received: date
    reference: str
    identity: str
    summary: str


class LetterReader(FormReader, frozen=True, dict=True):
    """Reads each row into a record that holds an `OldLetter`.

    `secret` is the key of the digest that identifies a letter, which is stored unsealed.
    """

    stored: list[KnownLetter]
    today: date
    secret: bytes
    spellings: Spellings = Spellings()
    ordinary: set[str] = msgspec.field(default_factory=set)  # the rows that may be shown

    def read(self, draft: ImportDraft, content: bytes | None = None) -> ImportDraft:
        """Read the file into the draft, and mask whatever could reveal a denouncer."""
        if content is not None:  # a file may be named after its writer
            extension = "".join(re.findall(r"\.[A-Za-z]{3,4}$", draft.name))
            draft = replace(draft, name=text(self.language, "letters.title") + extension)
        return conceal(super().read(draft, content), self.ordinary)

    def open(self, content: bytes, name: str) -> list[Grid]:
        """Return the worksheets renamed by number, since one may be named after a denouncer."""
        return [
            replace(grid, name=_sheet_name(grid, number, self.language))
            for number, grid in enumerate(super().open(content, name), 1)
        ]

    def arrange(self, blocks: list[Block]) -> None:
        """Join the rows that share merged cells into one letter, then arrange as usual."""
        for block in blocks:
            join_merged_rows(block, {"name": "representatives", "answer": "answer"})
        super().arrange(blocks)

    def records(self, rows: list[Row]) -> dict[str, ImportRecord]:
        """Return the records to import by row id, after unifying how authorities are spelled."""
        self.spellings.unify(rows)
        records = {row.id: record for row in rows if (record := self._record(row))}
        self.spellings.report_unlisted([row for row in rows if row.id in records])
        return records

    @cached_property
    def _by_day(self) -> dict[date, list[KnownLetter]]:
        known = defaultdict(list)
        for letter in self.stored:
            known[letter.received].append(letter)
        return known

    @cached_property
    def _by_reference(self) -> dict[str, list[KnownLetter]]:
        known = defaultdict(list)
        for letter in self.stored:
            if reference := normalize_text(letter.reference):
                known[reference].append(letter)
        return known

    def _record(self, row: Row) -> ImportRecord | None:
        """Return a row's record, or None if the row is invalid, closed or already known."""
        _split_cells(row)
        _take_kind_from_heading(row)
        if _is_ordinary(row):
            self.ordinary.add(row.id)
        if self._settle_state(row) == State.CLOSED:
            leave_out_finished(row, "state", self.language)
            return None
        for field in (field for field in SEALED if row.written(field) == MASK):
            reject(row, field, self.language, "letters.cell_masked")
        if (values := self.values(row)) is None:
            return None
        values["kind"] = self._kind(row, values)
        days = {field: values[field] for field in ("received", "sent_on", "answered_on")}
        if reject_future(row, days, self.today, self.language) or not self._settle(row, values):
            return None
        if search_words(_NOBODY, values["name"]):
            values["name"] = ""
        writer = Writer(**{field: values.pop(field) for field in FIELDS})
        identity = self._identity(values["received"], _content(writer, values["summary"]))
        old = OldLetter(writer=writer, identity=identity, **values)
        is_double = self._check_double(row, old)
        return None if row.why else ImportRecord(msgspec.json.encode(old).decode(), is_double)

    def _settle_state(self, row: Row) -> str:
        """Read the state that a row's cell means, and write its usual label back."""
        state = STATES.settle(row, "state", self.today)
        if state == State.CLOSED:
            state = STATES.confirm_ended(row, "state", state)
        if state and state != UNDECIDED:
            row.put("state", text(self.language, STATES.labels[state]))
        return state

    def _identity(self, received: date, content: str) -> str:
        """Return the keyed digest by which a letter is recognised in a later import."""
        return hmac.digest(self.secret, f"{received}|{content}".encode(), "sha256").hex()[:32]

    def _kind(self, row: Row, values: Values) -> str:
        """Return a row's class, and add the row to `ordinary` if that class is not protected.

        If the summary speaks of denouncing but the class does not, ask the user. The default answer
        is the mixed class, which protects the writer.
        """
        kind: str = values["kind"]
        if kind not in PROTECTED and search_words(DENOUNCING, values["summary"]):
            offered = tuple(
                Choice(str(each), f"letters.kind_{each}") for each in (Kind.MIXED, kind)
            )
            kind = row.put_question("denounces", "kind", offered)
        if kind not in PROTECTED:
            self.ordinary.add(row.id)
        return kind

    def _settle(self, row: Row, values: Values) -> bool:
        """Set the state to the furthest that any cell implies, and fill in the days that it needs.

        Return False, and reject the row, if the letter was sent on but no authority is named.
        """
        has_answer = values["answered_on"] or values["answer_notation"]
        if values["answer"] and not values["state"]:  # the column may hold "chưa có kết quả"
            has_answer = has_answer or not _says_waiting(values["answer"])
        is_sent = (
            values["sent_on"] or values["notation"] or (values["body"] and not values["state"])
        )
        implied = State.ANSWERED if has_answer else State.MONITORING if is_sent else State.RECEIVED
        values["state"] = state = max(implied, values["state"] or implied, key=_ORDER.index)
        row.put("state", self.form(self.language).fields["state"].format(state))
        if state == State.RECEIVED:
            return True
        if not values["body"]:
            reject(row, "body", self.language, "letters.body_needed")
            return False
        self._assume(row, values, "sent_on", "notation", values["received"])
        if state != State.MONITORING:
            self._assume(row, values, "answered_on", "answer_notation", values["sent_on"])
        return True

    def _assume(self, row: Row, values: Values, field: str, paper: str, earliest: date) -> None:
        """Fill in the day `field` if it is missing.

        Use the date that is written in the cell `paper`, beside a document's number, if it lies
        between `earliest` and today. Otherwise use `earliest`, and warn.
        """
        if values[field]:
            return
        dated = extract_times(values[paper]).on()
        if dated and earliest <= dated <= self.today:
            values[field] = dated
        else:
            values[field] = earliest
            row.report("letters.day_assumed", field, day=format_value(earliest))

    def _check_double(self, row: Row, old: OldLetter) -> bool:
        """Return whether a letter is known, and leave it out if so. Ask about a likely one."""
        same_day, reference = self._by_day[old.received], normalize_text(old.reference)
        others = [
            letter
            for letter in same_day
            if not (reference and letter.reference) or normalize_text(letter.reference) == reference
        ]
        if any(letter.identity == old.identity for letter in others):
            row.leave_out(DUPLICATE)
            return True
        if letter := self._likely_double(old, [*others, *self._by_reference.get(reference, ())]):
            row.doubt("vague", SKIP, KEEP, other=letter.code)
        same_day.append(KnownLetter("", old.received, old.reference, old.identity, ""))
        return False

    def _likely_double(self, old: OldLetter, candidates: list[KnownLetter]) -> KnownLetter | None:
        """Return the first stored candidate with the same content, or the same day and number.

        The number alone is not enough, since it may restart each year.
        """
        content = _content(old.writer, old.summary)
        summary = wording(mask_writer(old.writer, old.summary))
        has_number = bool(normalize_text(old.reference))
        for letter in (letter for letter in candidates if letter.code):
            if has_number and letter.reference and letter.received == old.received:
                return letter
            if letter.identity == self._identity(letter.received, content):
                return letter
            if not letter.identity and wording(letter.summary) == summary:  # it was typed
                return letter
        return None


def _content(writer: Writer, summary: str) -> str:
    return f"{normalize_text(writer.name)}|{wording(summary)}"


def _says_waiting(answer: str) -> bool:
    stages = read_state(answer).stages if len(answer) < _SHORTEST_ANSWER else ()
    return any(STATES.by_stage.get(stage) == State.MONITORING for stage in stages)


def _sheet_name(grid: Grid, number: int, language: str) -> str:
    """Return a name for a worksheet that cannot reveal a person, such as "Sheet 2".

    It keeps what the importer needs from the real name: whether the sheet is an outdated copy, and
    the class or state that it names.
    """
    key = "letters.sheet_stale" if search_words(COMMON.stale, grid.name) else "letters.sheet"
    name = text(language, key, number=number)
    if STATES.read(grid.name, is_heading=True).status or _KIND_HEADING.fullmatch(grid.name):
        return f"{text(language, 'letters.sheet', number=number)}: {grid.name}"
    if words := read_state(grid.name, is_heading=True).plain_words:
        return f"{name}: {words} {MASK}"
    return name


def _take_kind_from_heading(row: Row) -> None:
    """Give a row without a class that of its section or sheet, such as "II. Đơn tố cáo"."""
    for heading in reversed(row.headings):
        name = heading.text.rpartition(": ")[2]
        if heading.is_certain and _KIND_HEADING.fullmatch(name) and not row.has("kind"):
            row.put("kind", kind_in(name))
            row.report("office.import.from_heading", "kind", heading=name)


def _is_ordinary(row: Row) -> bool:
    """Return whether a row surely holds no denunciation, whatever else is wrong with it."""
    is_plain = kind_in(row.written("kind")) in (Kind.COMPLAINT, Kind.FEEDBACK)
    return is_plain and not search_words(DENOUNCING, row.written("summary"))


def _split_cells(row: Row) -> None:
    """Separate a name from the address that many registers keep in the same column."""
    if not row.has("address") and "name" not in row.corrected:
        name, address = split_writer("\n".join(row.lines("name")))
        if name and address:
            row.put("name", name)
            row.put("address", address)
