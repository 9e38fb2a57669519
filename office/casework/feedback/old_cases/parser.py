"""Makes cases of a file's rows and names each fault. All of this runs in a child process."""

import zlib
from datetime import date, datetime
from functools import cached_property

import msgspec
from msgspec.structs import replace

from hub.catalogue import text
from office.casework.feedback.identity import Contact
from office.casework.feedback.intake import LONGEST_WORDS
from office.casework.feedback.old_cases import dump, rules
from office.casework.feedback.old_cases.lookup import NameLookup
from office.casework.feedback.old_cases.old_case import OldCase
from office.casework.feedback.old_cases.rules import ImportedStatus
from office.kit.fingerprints import fingerprint_of
from office.kit.forms.fields import EMPTY_INPUTS, normalize_email, normalize_phone
from office.kit.imports.deadlines import settle_deadline
from office.kit.imports.draft import DUPLICATE, ImportDraft, ImportRecord
from office.kit.imports.readers import FormReader
from office.kit.imports.surroundings import exclude_state_headings, follow_headings
from office.kit.tabular.blocks import Block
from office.kit.tabular.cells import abbreviate_value, format_value
from office.kit.tabular.messages import format_problem
from office.kit.tabular.problems import Severity
from office.kit.tabular.review import UNDECIDED
from office.kit.tabular.rows import Row
from office.kit.tabular.timestamps import parse_timestamp
from office.kit.tabular.words import normalize_text
from office.text.privacy.detection import mask_everybody

DAYS = ("received", "due", "closed", "updated")
UNENDED = (ImportedStatus.NEW, ImportedStatus.OPEN)
_EMPTY = EMPTY_INPUTS | {"", "null", "nan", "0", "0000-00-00", "0000-00-00 00:00:00"}


class CaseReader(FormReader, frozen=True, dict=True):
    """Reads a file of old cases. `stored` says by identity whether an imported case is open."""

    stored: dict[str, bool]
    naming: NameLookup
    today: date
    firsts: dict[str, Row] = msgspec.field(default_factory=dict)  # by identity and by old code

    def read(self, draft: ImportDraft, content: bytes | None = None) -> ImportDraft:
        """Read the file into the draft. An Open311 dump is first converted to a sheet."""
        if content is not None and (sheet := dump.sheet_of(content, draft.name)):
            packed = zlib.compress(msgspec.msgpack.encode([sheet]))
            draft, content = replace(draft, grids=packed), None
        return FormReader.read(self, draft, content)

    def date_fields(self) -> tuple[str, ...]:
        return DAYS

    def arrange(self, blocks: list[Block]) -> None:
        """Leave out the rows that are headings, and apply what they say to the rows below."""
        for row in (row for block in blocks for row in block.rows):
            if row.across and not row.corrected:
                row.leave_out("heading")
        for block in blocks:
            exclude_state_headings(block)
        follow_headings(blocks)

    def records(self, rows: list[Row]) -> dict[str, ImportRecord]:
        read = ((row, self._case(row)) for row in rows)
        return {
            row.id: ImportRecord(msgspec.json.encode(case).decode(), row.wanted)
            for row, case in read
            if case
        }

    def _case(self, row: Row) -> OldCase | None:
        """Return a row as a case, or None if it is a duplicate, faulty or still undecided."""
        # A time of day may come with a zone, which only `parse_timestamp` converts.
        if (due := settle_deadline(row, "due")) and ":" not in row.written("due"):
            row.put("due", due)
        if not row.has("state"):
            by_heading = rules.STANDINGS.settle(row, "state", self.today)
            row.fill("state", "" if by_heading == UNDECIDED else by_heading)
        days = {day: self._moment(row, day) for day in DAYS}
        if not (received := days["received"]):
            return None
        reference = row.written("reference")[:100]
        identity = _identity(row, reference, received)
        if self._skip_duplicate(row, identity) or any(
            problem.severity is Severity.ERROR for problem in row.problems
        ):
            return None
        case = OldCase(identity=identity, received=received, file=row.sheet, line=row.number)
        case.reference, case.kind = reference, self.naming.kind(row)
        case.standing = self.naming.standing(row, has_end=bool(days["closed"]))
        if case.standing is ImportedStatus.CLOSED:
            standing = rules.STANDINGS.confirm_ended(row, "state", case.standing)
            if standing == UNDECIDED:
                return None
            case.standing = ImportedStatus(standing)
        case.body, case.unit = self.naming.body(row)
        self._set_place(row, case)
        self._set_days(row, case, days)
        _set_words(row, case)
        problems = (problem for problem in row.problems if problem.severity is Severity.WARNING)
        case.faults = [format_problem(problem, self.language) for problem in problems]
        return case

    def _moment(self, row: Row, field: str) -> datetime | None:
        """Return the time in a field. If it is unreadable or in the future, report that."""
        raw_value = row.written(field)
        if field != "received" and raw_value.lower() in _EMPTY:
            return None
        if row.is_unclear(field):
            return None
        result = parse_timestamp(row.value(field))
        if result and (field == "due" or result.date() <= self.today):
            row.put(field, result.replace(tzinfo=None))
            return result
        key = "day_to_come" if result else "day_unreadable" if raw_value else "day_missing"
        if field == "updated":  # it only ever stands in for another day
            row.report("old_cases.update_unread", field, value=abbreviate_value(raw_value))
        else:
            content = text(
                self.language, f"old_cases.{key}", value=abbreviate_value(raw_value)
            ).removesuffix(".")
            row.report("office.import.cell_invalid", field, value=content, suggestion="")
        return None

    def _skip_duplicate(self, row: Row, identity: str) -> bool:
        """Leave out a row that was imported or read before, and return whether it is left out.

        The same code on two different days is two cases.
        """
        code, raw_value = identity.partition("|")[0], abbreviate_value(row.written("reference"))
        first, same_code = self.firsts.setdefault(identity, row), self.firsts.setdefault(code, row)
        if identity in self.stored:
            row.leave_out(DUPLICATE)
            if (
                self.stored[identity]
                and rules.parse_status(row.written("state")) is ImportedStatus.CLOSED
            ):
                row.report("old_cases.closed_since", "state")
        elif first is not row:
            row.leave_out(DUPLICATE)
            row.report("old_cases.row_twice", "reference", other=first.number)
        elif code and same_code is not row:
            row.report("old_cases.code_twice", "reference", value=raw_value, other=same_code.number)
        elif code and code in self._stored_codes:
            row.report("old_cases.code_known", "reference", value=raw_value)
        return bool(row.why)

    @cached_property
    def _stored_codes(self) -> set[str]:
        return {value.partition("|")[0] for value in self.stored}

    def _set_place(self, row: Row, case: OldCase) -> None:
        """Set a case's position, commune and landmark.

        A commune's name is public, so an unknown one goes into the landmark instead.
        """
        lat, lon = row.written("lat"), row.written("lon")
        case.at, fault = rules.position_in(lat, lon)
        if fault:
            row.report(f"old_cases.{fault}", "lat", value=abbreviate_value(f"{lat} {lon}"))
        commune = self.naming.commune(row, case.received.date(), self.today)
        case.commune, case.place = (commune.id, commune.title) if commune else (None, "")
        unknown = "" if commune else row.written("place")
        case.landmark = ", ".join(filter(None, (row.written("address"), unknown)))

    def _set_days(self, row: Row, case: OldCase, days: dict[str, datetime | None]) -> None:
        """Set a case's deadline and closing time, and report days that contradict each other."""
        due, closed = days["due"], days["closed"] or days["updated"]
        if due and due.date() < case.received.date():
            row.report("old_cases.due_before", "due", value=format_value(due.date()))
        elif due:
            case.due = due.date()
        if case.standing in UNENDED:
            if days["closed"]:
                row.report("old_cases.open_but_closed", "closed")
            return
        if closed is None and case.standing is not ImportedStatus.REJECTED:
            row.report("old_cases.closed_undated", "closed")
        elif closed and closed.date() < case.received.date():
            field = "closed" if days["closed"] else "updated"
            row.report("old_cases.closed_before", field, value=format_value(closed.date()))
        case.closed = max(closed or case.received, case.received)


def _identity(row: Row, reference: str, received: datetime) -> str:
    """Return the key by which a row is recognized when it is imported again.

    With an old code it is the code and the day: the text may have been edited, and some systems
    reuse codes every year. Without one it is a fingerprint of the content.
    """
    if code := normalize_text(reference):
        return f"{code}|{received.date()}"
    content = [
        normalize_text(row.written(value))
        for value in ("title", "text", "kind", "address", "place", "lat")
    ]
    return f"|{received:%Y-%m-%d %H:%M}|{fingerprint_of(content)}"


def _set_words(row: Row, case: OldCase) -> None:
    """Set a case's texts with personal data masked, and the contact of an open case.

    The masked texts are put back into the row, so that the preview shows what the bodies will read.
    """
    name, phone = row.written("name")[:200], row.written("phone")[:200]
    case.said = "\n".join([*row.lines("title"), *row.lines("text")])
    for field in ("title", "text", "answer"):
        whole = "\n".join(row.lines(field))
        kept = mask_everybody(whole[: 2 * LONGEST_WORDS], name, phone)
        if kept != whole[: 2 * LONGEST_WORDS]:
            row.report("old_cases.personal", field)
            row.put(field, kept)
        if len(whole) > LONGEST_WORDS:
            row.report("old_cases.cut", field, limit=LONGEST_WORDS)
        setattr(case, field, kept[:LONGEST_WORDS])
    if case.standing in UNENDED:  # nobody needs the reporter of a closed case
        email = normalize_email(row.written("email").strip())
        case.contact = Contact(name=name, phone=normalize_phone(phone), email=email)
