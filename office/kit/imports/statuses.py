"""Decides an imported row's status from its cell and its headings, or asks the user.

Each import maps stages to its own statuses. Questions are shown in the import's preview, and the
file is read again with the answers.
"""

import re
from collections.abc import Container, Mapping
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from typing import NamedTuple

from hub.catalogue import LANGUAGES, text
from office.kit.fingerprints import fingerprint_of
from office.kit.forms.fields import EMPTY_INPUTS
from office.kit.imports.remarks import says_unfinished
from office.kit.tabular.cells import abbreviate_value
from office.kit.tabular.findings import choices
from office.kit.tabular.review import UNDECIDED, Choice
from office.kit.tabular.rows import Heading, Row
from office.kit.tabular.states import Stage, read_state
from office.kit.tabular.words import normalize_text


class StatusReading(NamedTuple):
    """The status that a text names. If it names none, `unread` has the words not understood."""

    status: str
    unread: str = ""


@dataclass(frozen=True)
class Statuses:
    """One import's statuses. `labels` maps each to the key of its translated name.

    If a cell names several stages, the first in `by_stage` counts. If it names one that `by_stage`
    lacks, the user is asked. `ended` are the statuses of work that is over.
    """

    by_stage: Mapping[Stage, str]
    labels: Mapping[str, str]
    ended: Container[str]

    @cached_property
    def _by_label(self) -> dict[str, str]:
        return {
            normalize_text(label): status
            for status, key in self.labels.items()
            for label in (status, *(text(language, key) for language in LANGUAGES))
        }

    @cached_property
    def _offered(self) -> tuple[Choice, ...]:
        return tuple(Choice(str(status), key) for status, key in self.labels.items())

    def read(
        self, words: str, today: date = date.max, *, is_heading: bool = False
    ) -> StatusReading:
        """Return the status that a text names, by its label in any language or in other words."""
        if re.fullmatch(r"[\w ,.]+", words) and normalize_text(words) in self._by_label:
            return StatusReading(self._by_label[normalize_text(words)])
        reading = read_state(words, today, is_heading=is_heading)
        if reading.unread or not reading.stages or not reading.stages <= self.by_stage.keys():
            return StatusReading("", reading.unread or words)
        stages = (stage for stage in self.by_stage if stage in reading.stages)
        return StatusReading(self.by_stage[next(stages)])

    def settle(self, row: Row, field: str, today: date = date.max) -> str:
        """Return a row's status, from its cell or else from its heading.

        The result is "" if neither names one, and `UNDECIDED` until the user has answered a
        question.
        """
        if row.is_unclear(field):
            return UNDECIDED
        heading = self._find_heading(row)
        written = row.written(field)
        if not written or written.lower() in EMPTY_INPUTS:
            return self._settle_by_heading(row, field, heading, today) if heading else ""
        status, unread = self.read(written, today)
        if not status:
            return self._ask(row, field, "status", written, words=unread)
        heading_status = self.read(heading.text, today, is_heading=True).status if heading else ""
        differs = heading_status and (heading_status in self.ended) != (status in self.ended)
        if heading and differs and field not in row.corrected:
            shared = f"{heading.text}|{written}"
            return self._ask(row, field, "status_differs", shared, heading=heading.text)
        return status

    def settle_note(self, row: Row, field: str, usual: str, today: date) -> str:
        """Return the status that a note on progress names.

        If it names none, ask the user, and propose the `usual` status.
        """
        status, unread = self.read(row.written(field), today)
        offered = tuple(sorted(self._offered, key=lambda choice: choice.value != usual))
        return status or row.put_question(
            "status_note", field, offered, words=abbreviate_value(unread)
        )

    def confirm_ended(self, row: Row, field: str, status: str, *notes: str) -> str:
        """Return `status`, which says that the work has ended, unless a remark contradicts it.

        If the row's remark or one of the notes says that work is left, ask the user and return the
        answer.
        """
        remark = next(filter(says_unfinished, (row.remark, *notes)), "")
        if not remark or field in row.corrected:
            return status
        offered = (*choices(UNDECIDED), *self._offered)
        answer = row.put_question("status_remark", field, offered, remark=abbreviate_value(remark))
        if answer == UNDECIDED:
            row.report("office.import.remark_differs", field)
        return answer

    def _find_heading(self, row: Row) -> Heading | None:
        headings = reversed(row.headings)
        return next((heading for heading in headings if read_state(heading.text).plain_words), None)

    def _settle_by_heading(self, row: Row, field: str, heading: Heading, today: date) -> str:
        status = self.read(heading.text, today, is_heading=True).status
        if not (status and heading.is_certain):
            shared = f"{row.sheet}|{heading.text}"
            return self._ask(row, field, "status_heading", shared, heading=heading.text)
        row.report("office.import.from_heading", field, heading=abbreviate_value(heading.text))
        return status

    def _ask(self, row: Row, field: str, about: str, shared: str, **quoted: str) -> str:
        """Ask for a status once for all rows with the same `shared` text, and return the answer.

        Until the user has answered, these rows have an error.
        """
        values = {name: abbreviate_value(words) for name, words in quoted.items()}
        offered = (*choices(UNDECIDED), *self._offered)
        shared = fingerprint_of(normalize_text(shared) or shared)
        answer = row.ask_once(shared, about, field, offered, **values)
        if answer == UNDECIDED:
            row.report("office.import.status_unclear", field)
        return answer
