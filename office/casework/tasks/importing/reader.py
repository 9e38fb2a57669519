"""Makes tasks of a file's rows. All of this runs in a child process.

An imported task's subject is a fingerprint of its words, body and deadline, by which a second
import recognises it.
"""

import re
from datetime import date
from typing import Any

import msgspec

from office.casework.petitions.directory import body_key
from office.casework.petitions.importing.sections import heading_of
from office.casework.petitions.importing.spellings import Spellings
from office.casework.tasks.importing.forms import STATUSES, names_in
from office.casework.tasks.importing.records import OldTask, title_of
from office.casework.tasks.rules import OPEN, Source, Status
from office.kit.doubles import wording
from office.kit.fingerprints import fingerprint_of
from office.kit.forms.fields import EMPTY_INPUTS
from office.kit.imports.draft import DUPLICATE, ImportRecord
from office.kit.imports.readers import FormReader, leave_out_finished, reject_future
from office.kit.imports.surroundings import join_merged_rows
from office.kit.tabular.blocks import Block
from office.kit.tabular.cells import abbreviate_value, format_value
from office.kit.tabular.review import KEEP, SKIP, UNDECIDED
from office.kit.tabular.rows import Row
from office.kit.tabular.times import extract_times
from office.kit.tabular.words import search_words

_ROLE = re.compile(r"[(,:]? *\b(?:chủ trì|phối hợp(?: với)?)\b *[):]?", re.I)
_HELPERS_BEGIN = re.compile(r"[,;]? *(?:và )?(?=phối hợp(?: với|:))", re.I)
_LINE_BREAK = re.compile(r"\n(?![-–+] |Sở |Ban |UBND |Phối hợp)")  # inside a name


class TaskReader(FormReader, frozen=True, dict=True):
    """Reads a file's rows. Each resulting `ImportRecord` holds an `OldTask` as JSON."""

    subjects: set[str]  # of the imported tasks
    codes: dict[tuple[str, str], str]  # of all tasks, by `likeness_of`
    today: date
    spellings: Spellings = Spellings()

    def arrange(self, blocks: list[Block]) -> None:
        """Join the rows of a task that is spread over merged cells, then arrange as usual."""
        for block in blocks:
            join_merged_rows(block, {field: field for field in ("helping", "product", "remark")})
        super().arrange(blocks)

    def records(self, rows: list[Row]) -> dict[str, ImportRecord]:
        for row in rows:
            _take_body_from_heading(row)
            _split_bodies(row)
        self.spellings.unify(rows)
        records = {row.id: record for row in rows if (record := self._record(row))}
        self.spellings.report_unlisted([row for row in rows if row.id in records])
        return records

    def _record(self, row: Row) -> ImportRecord | None:
        """Return a row's record, or None if the task has ended or the row cannot be used."""
        status = self._settle_status(row)
        if status in STATUSES.ended:  # whatever its other cells hold
            leave_out_finished(row, "status", self.language)
            return None
        if (values := self.values(row)) is None:
            return None
        if reject_future(row, {"given_on": values["given_on"]}, self.today, self.language):
            return None
        values["status"] = status if status in OPEN else Status.NOT_DONE
        values["given_on"] = values["given_on"] or self._assume_given_on(row, values)
        values["helping"] = names_in(values["helping"])
        named = wording(values["title"]), body_key(values["body"]), values["due"].isoformat()
        old = OldTask(subject=f"{Source.IMPORTED}:{fingerprint_of(named)}", **values)
        is_double = self._check_double(row, old)
        return None if row.why else ImportRecord(msgspec.json.encode(old).decode(), is_double)

    def _settle_status(self, row: Row) -> str:
        """Return the status that a row's cell, its headings or its note on progress name.

        Return "" if they name none. The row's cell is rewritten with the status's usual label.
        """
        if "%" in row.heading("status") and re.fullmatch(r"0|[2-9]|\d\d+", row.written("status")):
            row.put("status", f"{row.written('status')}%")
        written, note = row.written("status"), row.written("remark")
        status = STATUSES.settle(row, "status", self.today)
        if not status and note and note.lower() not in EMPTY_INPUTS:
            status = STATUSES.settle_note(row, "remark", Status.NOT_DONE, self.today)
            note = ""
        if status == Status.DONE:
            status = STATUSES.confirm_ended(row, "status", status, note)
        if status and status != UNDECIDED:
            row.put("status", self.form(self.language).fields["status"].format(status))
        # The label says less than the cell did, so the cell's words are kept in the remark.
        is_lost = status == Status.PARTLY_DONE or not STATUSES.read(written).status
        if status in OPEN and is_lost and written.lower() not in ("", *EMPTY_INPUTS):
            _keep_in_remark(row, written)
        return status

    def _assume_given_on(self, row: Row, values: dict[str, Any]) -> date:
        """Return the day of the task's source, or else warn and return the latest possible."""
        latest: date = min(values["due"], self.today)
        dated = extract_times(values["source_title"]).on()
        if dated and dated <= latest:
            return dated
        row.report("tasks.import_day_assumed", "given_on", day=format_value(latest))
        return latest

    def _check_double(self, row: Row, old: OldTask) -> bool:
        """Return whether this task was imported or read before, and leave its row out if so.

        If a stored task only has the same title and body, ask the user whether to skip the row.
        """
        if old.subject in self.subjects:
            row.leave_out(DUPLICATE)
            return True
        if code := self.codes.get(likeness_of(old.title, old.body)):
            row.doubt("vague", SKIP, KEEP, other=code)
        self.subjects.add(old.subject)
        return False


def likeness_of(title: str, body: str) -> tuple[str, str]:
    """Return what two tasks share if they are probably one, whatever their deadlines."""
    return wording(title_of(title)), body_key(body)


def _keep_in_remark(row: Row, written: str) -> None:
    """Keep a cell's words where they say more than its status, such as "Hoàn thành 2/5 xã"."""
    if written != row.written("status") and written not in row.written("remark"):
        row.put("remark", "\n".join((written, *row.lines("remark"))))


def _take_body_from_heading(row: Row) -> None:
    """Give a row without a body that of its section or sheet, such as "II. Sở Y tế"."""
    for heading in reversed(row.headings):
        named = heading_of(heading.text)
        if named.field == "body" and heading.is_certain and not row.has("body"):
            row.put("body", named.value)
            row.report("office.import.from_heading", "body", heading=abbreviate_value(heading.text))


def _split_bodies(row: Row) -> None:
    """Keep the lead in its cell, and move the bodies beside it to those that co-operate."""
    cell = _HELPERS_BEGIN.sub(";", _LINE_BREAK.sub(" ", "\n".join(row.lines("body"))))
    names = sorted(names_in(cell), key=lambda name: not search_words("chủ trì", name))
    names = [name for marked in names if (name := _ROLE.sub("", marked).strip())]
    if names and names != [row.written("body")]:
        row.put("body", names[0])
    if names[1:]:
        row.put("helping", "; ".join((*names[1:], *row.lines("helping"))))
