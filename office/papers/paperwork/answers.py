"""Stores a clerk's answers on the places where a paper differs from the record.

The clerk may keep the paper's words, or ask for a value of the record to change. Such a request
changes nothing until the paper is issued: the module then takes it, and makes the change by its own
operation.
"""

from collections.abc import Iterable
from typing import NamedTuple, Self

import msgspec
from msgspec import Struct
from sqlalchemy import Connection

from hub.errors import UserError
from office.papers.paperwork.drafts import FieldType, RecordField
from office.papers.paperwork.store import store_text, stored_text

NEW_TASK = "new:"  # begins the keys of a task that the record does not have yet


class FieldKey(NamedTuple):
    """The key of one field of a task in a paper, such as `12:due` or `new:3fa9:text`."""

    task: str
    name: str

    @classmethod
    def parse(cls, text: str) -> Self:
        """Split a key at its last colon. A key without one belongs to no task."""
        task, _, name = text.rpartition(":")
        return cls(task, name)


class ChangeRequest(Struct, frozen=True):
    """A value that the record is to have once the paper is issued."""

    label: str
    type: FieldType
    was: str
    value: str
    by: str
    place: str = ""  # for a new task: where its line stood, in its module's terms
    about: str = ""  # the first words of the task that it changes

    def require_unchanged(self, current: str) -> None:
        """Raise `UserError` if the record's `current` value is neither the old nor the new one."""
        if current not in (self.was, self.value):
            raise UserError("paperwork.request_overtaken")


class Answers(Struct, frozen=True, omit_defaults=True):
    kept: dict[str, str] = {}  # the reason, if any, by the id of a difference
    requests: dict[str, ChangeRequest] = {}  # by the key of a field

    def encode(self) -> str:
        """Return the JSON to store, or "" if nothing was answered."""
        return msgspec.json.encode(self).decode() if self.kept or self.requests else ""

    def pending(self, fields: Iterable[RecordField]) -> dict[str, ChangeRequest]:
        """Return the requests that still apply: for new tasks, and for unchanged fields."""
        values = {field.key: field.value for field in fields}
        return {
            key: request
            for key, request in self.requests.items()
            if key.startswith(NEW_TASK) or values.get(key) == request.was
        }

    def overtaken(self, fields: Iterable[RecordField]) -> dict[str, ChangeRequest]:
        """Return the requests whose value somebody has changed in another way since."""
        values = {field.key: field.value for field in fields}
        return {
            key: request
            for key, request in self.requests.items()
            if not key.startswith(NEW_TASK) and values.get(key) not in (request.was, request.value)
        }


def decode_answers(stored: str) -> Answers:
    return msgspec.json.decode(stored, type=Answers) if stored else Answers()


def take_requests(connection: Connection, subject: str) -> dict[str, ChangeRequest]:
    """Return an issued paper's requests, and remove them. The caller makes their changes."""
    answers = decode_answers(stored_text(connection, subject).answers)
    if answers.requests:
        store_text(connection, subject, answers=Answers(kept=answers.kept).encode())
    return answers.requests
