"""What a module declares, as `Slice.assignment`, to take part in lists, reminders and links."""

from collections.abc import Callable, Collection, Mapping, Sequence
from datetime import date
from typing import Any

from msgspec import Struct
from sqlalchemy import Column, ColumnElement, Connection, RowMapping, Select, Table, false

from hub.web.access import Allowed
from hub.web.requests import PageRequest
from office.casework.assignments.contacts import people_of_assigner, people_of_lead_row
from office.casework.assignments.links import Links
from office.kit.changes import Change
from office.kit.hooks import Hook, Reach
from office.kit.registry import implementations_of, slices
from office.kit.rights import Actor

ASSIGNMENT_KIND: Hook[AssignmentKind] = Hook(Reach.ACTIVE)


class Worklist(Struct, frozen=True, kw_only=True):
    # Of the templates `list.html` and `row.html`, and the words `title`, `tab`, `item`,
    # `todo_more` and `view_<name>`.
    prefix: str
    path: str  # of the list; an item is at `<path>/<id>`
    allowed: Allowed
    action: str  # the key of the button that opens an item from today's page
    table: Table  # with `id` and `code`
    title: ColumnElement[str]
    due: ColumnElement[date]  # the current deadline
    visible: Callable[[Actor], ColumnElement[bool]]
    views: Callable[[Actor], Mapping[str, ColumnElement[bool]]]  # "owed" is required
    # Returns the rows with these ids as `row.html` needs them, in any order.
    load: Callable[[PageRequest, Connection, Sequence[int]], Sequence[Mapping[Any, Any]]]
    orders: Mapping[str, Sequence[ColumnElement[Any]]] = {}  # of views not sorted by deadline
    urgent: ColumnElement[bool] = false()
    format_code: Callable[[str], str] = str


class Reminders(Struct, frozen=True, kw_only=True):
    # The items whose clock runs, with `id`, `code`, `body`, `unit`, `due`, `told_on` (when the body
    # learnt that deadline), `subject` (what its link opens) and, for the default `assigners`,
    # `assigner` (an account).
    items: Select[Any]
    # The item's column in the table of sent reminders, beside `due`, `step`, `day`, `body` and
    # `reached`.
    marks: Column[int]
    # Returns the days after the deadline by unit, and under None those for all other units.
    steps: Callable[[Connection], Mapping[int | None, Sequence[int]]]
    notice: Callable[[RowMapping, date], str]  # returns the notice's key on a day
    facts: Callable[[Sequence[RowMapping]], dict[str, Any]]  # for items of one subject and deadline
    path: str  # as in `Worklist`
    assigner_path: str  # the same for the assigner
    links: Links
    mails: Table  # a `mail_table`, in which reminders for links wait for the morning
    recipients: Callable[[Connection, RowMapping, int], list[str]] = people_of_lead_row
    assigners: Callable[[Connection, RowMapping, int], list[str]] = people_of_assigner
    # Takes a link's id and the time. Returns a line for its mail if the link cannot answer.
    link_note: Callable[[Connection, int, int], str] = lambda *_: ""


class OwedItem(Struct, frozen=True):
    """The columns that every row of `Reminders.items` has."""

    id: int
    code: str
    body: str
    unit: int | None
    due: date
    told_on: date
    subject: int
    row: RowMapping  # with the kind's own columns, for the hooks of `Reminders`


def load_owed(connection: Connection, query: Select[Any]) -> list[OwedItem]:
    return [
        OwedItem(
            row["id"],
            row["code"],
            row["body"],
            row["unit"],
            row["due"],
            row["told_on"],
            row["subject"],
            row,
        )
        for row in connection.execute(query).mappings()
    ]


class Helping(Struct, frozen=True):
    """The open work in which a body only co-operates, and of which it is not reminded."""

    subjects: Callable[[Connection, str], Sequence[int]]  # takes the body's name
    mail: Callable[[Change, int, int], None]  # takes a subject, and the link to mail


class AssignmentKind(Struct, frozen=True):
    worklist: Worklist
    reminders: Reminders
    requests: Collection[str] = ()  # keys of the notices that are mailed only while work is owed
    helping: Helping | None = None


def assignment_kinds(*, with_off: bool = False) -> list[AssignmentKind]:
    return implementations_of(ASSIGNMENT_KIND, slices() if with_off else None)
