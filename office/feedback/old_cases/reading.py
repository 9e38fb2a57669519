"""Makes cases of a file's rows and names each fault. All of this runs in a child process."""

from __future__ import annotations

import zlib
from functools import cached_property
from typing import TYPE_CHECKING

import msgspec
from msgspec.structs import replace

from hub.catalogue import text
from office.feedback.identity import Contact
from office.feedback.old_cases import dump, rules
from office.feedback.old_cases.old_case import OldCase
from office.feedback.old_cases.rules import Standing
from office.feedback.receiving import LONGEST_WORDS
from office.feedback.strangers import without_people
from office.kit.form_marks import mark_of
from office.kit.forms.fields import NONE, phone_number
from office.kit.imports.draft import TWICE, Draft, Record
from office.kit.imports.reading import FormReader
from office.kit.tables.cells import shown, written
from office.kit.tables.problems import Severity
from office.kit.tables.tell import sentence_of
from office.kit.tables.words import plain

if TYPE_CHECKING:
    from datetime import date, datetime

    from office.feedback.old_cases.naming import Naming
    from office.kit.tables.blocks import Block
    from office.kit.tables.rows import Row

DAYS = ("received", "due", "closed", "updated")
UNENDED = (Standing.NEW, Standing.OPEN)
_EMPTY = NONE | {"", "null", "nan", "0", "0000-00-00", "0000-00-00 00:00:00"}


class CaseReader(FormReader, frozen=True, dict=True):
    """`stored` says of each identity that has come before whether its case is open."""

    stored: dict[str, bool]
    naming: Naming
    today: date
    firsts: dict[str, Row] = msgspec.field(default_factory=dict)  # by identity and by old code

    def read(self, draft: Draft, content: bytes | None = None) -> Draft:
        if content is not None and (sheet := dump.sheet_of(content, draft.name)):
            packed = zlib.compress(msgspec.msgpack.encode([sheet]))
            draft, content = replace(draft, grids=packed), None
        return FormReader.read(self, draft, content)

    def arrange(self, blocks: list[Block]) -> None:
        for row in (row for block in blocks for row in block.rows):
            if row.across and not row.corrected:
                row.leave_out("heading")

    def records(self, rows: list[Row]) -> dict[str, Record]:
        typed = (row.value(it) for row in rows for it in DAYS if it not in row.corrected)
        american = rules.has_month_first(it for it in typed if isinstance(it, str))
        if american:
            rows[0].report("old_cases.month_first")
        read = ((row, self._case(row, american)) for row in rows)
        return {
            row.id: Record(msgspec.json.encode(case).decode(), row.wanted)
            for row, case in read
            if case
        }

    def _case(self, row: Row, american: bool) -> OldCase | None:
        days = {it: self._moment(row, it, american) for it in DAYS}
        if not (received := days["received"]):
            return None
        reference = row.written("reference")[:100]
        identity = _identity(row, reference, received)
        if self._has_come(row, identity) or any(it.severity is Severity.ERROR for it in row.told):
            return None
        case = OldCase(identity=identity, received=received, file=row.sheet, line=row.number)
        case.reference, case.kind = reference, self.naming.kind(row)
        case.standing = self.naming.standing(row, has_end=bool(days["closed"]))
        case.body, case.unit = self.naming.body(row)
        self._set_place(row, case)
        self._set_days(row, case, days)
        _set_words(row, case)
        told = (it for it in row.told if it.severity is Severity.WARNING)
        case.faults = [sentence_of(it, self.language) for it in told]
        return case

    def _moment(self, row: Row, field: str, american: bool) -> datetime | None:
        typed = row.written(field)
        if field != "received" and typed.lower() in _EMPTY:
            return None
        # The clerk corrects a cell day first, whatever the file does.
        turned = american and field not in row.corrected
        found = rules.moment_in(row.value(field), month_first=turned)
        if found and (field == "due" or found.date() <= self.today):
            row.put(field, found.replace(tzinfo=None))
            return found
        key = "day_to_come" if found else "day_unreadable" if typed else "day_missing"
        if field == "updated":  # it only ever stands in for another day
            row.report("old_cases.update_unread", field, value=shown(typed))
        else:
            said = text(self.language, f"old_cases.{key}", value=shown(typed)).removesuffix(".")
            row.report("office.import.cell_invalid", field, value=said, suggestion="")
        return None

    def _has_come(self, row: Row, identity: str) -> bool:
        """Leave out a row that was there before. A code on two days is two cases."""
        code, typed = identity.partition("|")[0], shown(row.written("reference"))
        first, same_code = self.firsts.setdefault(identity, row), self.firsts.setdefault(code, row)
        if identity in self.stored:
            row.leave_out(TWICE)
            if self.stored[identity] and rules.standing_in(row.written("state")) is Standing.CLOSED:
                row.report("old_cases.closed_since", "state")
        elif first is not row:
            row.leave_out(TWICE)
            row.report("old_cases.row_twice", "reference", other=first.number)
        elif code and same_code is not row:
            row.report("old_cases.code_twice", "reference", value=typed, other=same_code.number)
        elif code and code in self._stored_codes:
            row.report("old_cases.code_known", "reference", value=typed)
        return bool(row.why)

    @cached_property
    def _stored_codes(self) -> set[str]:
        return {it.partition("|")[0] for it in self.stored}

    def _set_place(self, row: Row, case: OldCase) -> None:
        """A commune's name is public, so only a known one is kept in the case."""
        lat, lon = row.written("lat"), row.written("lon")
        case.at, fault = rules.position_in(lat, lon)
        if fault:
            row.report(f"old_cases.{fault}", "lat", value=shown(f"{lat} {lon}"))
        found = self.naming.commune(row, case.received.date(), self.today)
        case.commune, case.place = (found.id, found.title) if found else (None, "")
        unknown = "" if found else row.written("place")
        case.landmark = ", ".join(filter(None, (row.written("address"), unknown)))

    def _set_days(self, row: Row, case: OldCase, days: dict[str, datetime | None]) -> None:
        due, closed = days["due"], days["closed"] or days["updated"]
        if due and due.date() < case.received.date():
            row.report("old_cases.due_before", "due", value=written(due.date()))
        elif due:
            case.due = due.date()
        if case.standing in UNENDED:
            if days["closed"]:
                row.report("old_cases.open_but_closed", "closed")
            return
        if closed is None and case.standing is not Standing.REJECTED:
            row.report("old_cases.closed_undated", "closed")
        elif closed and closed.date() < case.received.date():
            field = "closed" if days["closed"] else "updated"
            row.report("old_cases.closed_before", field, value=written(closed.date()))
        case.closed = max(closed or case.received, case.received)


def _identity(row: Row, reference: str, received: datetime) -> str:
    """An old code is known again although its text was edited; some systems use one every year."""
    if code := plain(reference):
        return f"{code}|{received.date()}"
    said = [plain(row.written(it)) for it in ("title", "text", "kind", "address", "place", "lat")]
    return f"|{received:%Y-%m-%d %H:%M}|{mark_of(said)}"


def _set_words(row: Row, case: OldCase) -> None:
    """The preview shows the texts as the bodies will read them."""
    name, phone = row.written("name")[:200], row.written("phone")[:200]
    case.said = "\n".join([*row.lines("title"), *row.lines("text")])
    for field in ("title", "text", "answer"):
        whole = "\n".join(row.lines(field))
        kept = without_people(whole[: 2 * LONGEST_WORDS], name, phone)
        if kept != whole[: 2 * LONGEST_WORDS]:
            row.report("old_cases.personal", field)
            row.put(field, kept)
        if len(whole) > LONGEST_WORDS:
            row.report("old_cases.cut", field, limit=LONGEST_WORDS)
        setattr(case, field, kept[:LONGEST_WORDS])
    if case.standing in UNENDED:  # nobody needs the reporter of a closed case
        email = row.written("email")[:200]
        case.contact = Contact(name=name, phone=phone_number(phone), email=email * ("@" in email))
