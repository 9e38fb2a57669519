"""Writes the incoming register: new entries, imports from an older book, and assignments.

The handler is whoever deals with it, by name, and the assignee is their account.
"""

from collections.abc import Mapping
from datetime import date
from itertools import chain, count
from string import ascii_lowercase
from typing import Any

from msgspec import Struct, structs
from sqlalchemy import Connection, func, select

from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.kit.acts import Bulk
from office.kit.changes import Change
from office.kit.database.records import fetch_first, fetch_one
from office.kit.formats import parse_id
from office.kit.imports.importer import Importer
from office.kit.lists import derived_values
from office.kit.notices import notify
from office.kit.notices.tables import notice
from office.kit.notices.withdrawal import retire_notices
from office.kit.numbering import mark_used, next_number
from office.kit.rights import Actor, actor_of, permitted
from office.kit.shortcuts import or_404
from office.papers.incoming.forms import USUAL, BookForm
from office.papers.incoming.tables import READ, IncomingPaper, State, identity, incoming
from office.papers.registers.books import IN
from office.papers.registers.days import doubt_about
from office.papers.registers.forms import NOT_SECRET
from office.papers.registers.permissions import KEEP

TEXTS = ("notation", "note", "handler", "assignee", "instruction", "receipt", "outcome")
BLANK = dict.fromkeys(TEXTS, "") | {"urgency": USUAL, "secrecy": NOT_SECRET, "dated": None}


class ReceivedPaper(Struct, frozen=True, kw_only=True):
    sender: str
    title: str
    arrived: date
    notation: str = ""
    dated: date | None = None
    urgency: str = USUAL
    secrecy: str = NOT_SECRET
    note: str = ""
    due: date | None = None


def get_paper(connection: Connection, request: PageRequest) -> IncomingPaper:
    """Return the paper whose id is in the path, or raise NotFound if the user may not read it."""
    query = select(incoming).filter_by(id=parse_id(request.path["id"]))
    readable = query.where(permitted(actor_of(request), READ, incoming))
    return or_404(fetch_first(connection, IncomingPaper, readable))


def read_paper(connection: Connection, id: int) -> IncomingPaper:
    """Return a paper that is known to exist, whoever may read it."""
    return fetch_one(connection, IncomingPaper, select(incoming).filter_by(id=id))


def next_serial(connection: Connection, year: int) -> int:
    return next_number(connection, incoming.c.number, year=year)


def clock_doubt(connection: Connection, today: date) -> UserError | None:
    """Return why today's date is too doubtful to enter a paper with, or None."""
    typed = ~incoming.c.imported, incoming.c.state != State.RETURNED
    last = connection.scalar(select(func.max(incoming.c.arrived)).where(*typed))
    return doubt_about(connection, today, last=last, latest=last)


def enter(tx: Change, paper: ReceivedPaper, owner: str) -> int:
    """Enter a paper under the next serial (số đến) of its year of arrival, and return its id."""
    if doubt := clock_doubt(tx.connection, localtime(tx.now).date()):
        raise doubt
    values, serial = structs.asdict(paper), str(next_serial(tx.connection, paper.arrived.year))
    return _insert(tx, {**values, "serial": serial, "state": State.NEW, "imported": False}, owner)


def amend(tx: Change, paper: IncomingPaper, /, **values: Any) -> int:
    """Update columns of a paper, together with those derived from them, and return its id."""
    if values.get("state") == State.RETURNED:
        _retire_notices(tx, paper)
    tx.update(incoming, paper.id, **values, **derived_values(incoming, paper.as_dict() | values))
    return paper.id


def _retire_notices(tx: Change, paper: IncomingPaper) -> None:
    """Stop asking a paper's assignee to deal with it."""
    retire_notices(tx.connection, tx.now, notice.c.link == f"{IN}/{paper.id}")


def double_of(connection: Connection, paper: ReceivedPaper) -> IncomingPaper | None:
    """Return the earlier entry of the same paper, even if its sender was spelt differently."""
    same = incoming.c.identity == identity(structs.asdict(paper))
    if paper.notation and paper.dated:
        same |= (incoming.c.notation == paper.notation) & (incoming.c.dated == paper.dated)
    query = select(incoming).where(same, incoming.c.state != State.RETURNED)
    return fetch_first(connection, IncomingPaper, query.order_by(incoming.c.id).limit(1))


def _insert(tx: Change, values: Mapping[str, Any], owner: str) -> int:
    number = int(values["serial"].rstrip(ascii_lowercase))
    row = {**BLANK, **values, "owner": owner, "year": values["arrived"].year, "number": number}
    mark_used(tx.connection, incoming.c.number, number, year=row["year"])
    return int(tx.insert(incoming, **row, **derived_values(incoming, row)))


def _import_entry(tx: Change, actor: Actor, values: dict[str, Any]) -> int:
    """Import one entry of an older book, and return its id.

    It keeps its serial, with a letter added if another paper has that. It counts as done unless its
    deadline is still to come.
    """
    number = int(values["serial"].rstrip(ascii_lowercase))
    alike = select(incoming.c.serial).filter_by(year=values["arrived"].year, number=number)
    taken = set(tx.connection.scalars(alike))
    lettered = (f"{number}{letter * times}" for times in count(1) for letter in ascii_lowercase)
    serial = next(
        candidate for candidate in chain([values["serial"]], lettered) if candidate not in taken
    )
    is_open = values["due"] and values["due"] >= localtime(tx.now).date()
    state = (State.ASSIGNED if values["handler"] else State.NEW) if is_open else State.DONE
    return _insert(tx, values | {"serial": serial, "state": state, "imported": True}, actor.person)


def _undo_import(tx: Change, _: Actor, changes: list[int]) -> None:
    """Undo a change, if all that it did was to import entries of an older book.

    Only those can be removed, because their serials were not given here. They stay used, and
    the same entries can be imported again.
    """
    for done in tx.undo(changes[0]):
        if done.table != incoming.name or done.before or not (done.after or {})["imported"]:
            raise NotFound


UNDOING = Bulk("incoming.undoing", IN, {"undo": _undo_import})
IMPORTER = Importer(
    name="incoming",
    path=IN,
    table=incoming,
    form=BookForm,
    read=READ,
    write=KEEP,
    add=_import_entry,
    headings={
        "arrived": ["Ngày nhận", "Ngày tháng đến"],
        "sender": ["Nơi gửi", "Cơ quan ban hành", "Cơ quan gửi", "Nơi ban hành", "Đơn vị gửi"],
        "notation": ["Số ký hiệu", "Số hiệu", "Số văn bản", "Số và ký hiệu", "Số KH"],
        "dated": [
            "Ngày văn bản",
            "Ngày ban hành",
            "Ngày tháng",
            "Ngày ký",
            "Ngày VB",
            "Date of the paper",  # in files from earlier versions
        ],
        "title": ["Trích yếu", "Tên loại", "Nội dung"],
        "handler": ["Người nhận", "Đơn vị nhận", "Người xử lý", "Nơi nhận"],
        "due": ["Hạn", "Thời hạn"],
    },
)


def assign(
    tx: Change,
    paper: IncomingPaper,
    *,
    assignee: str,
    handler: str,
    due: date | None,
    instruction: str | None = None,
) -> int:
    """Assign a paper, notify the assignee, and return the paper's id.

    Without an `instruction`, the paper keeps the one that it has. A new
    handler has yet to acknowledge receipt. The notice names only the paper's serial.
    """
    same = paper.assignee == assignee and paper.handler == handler
    passed = {} if same else {"passed_on": localtime(tx.now).date(), "receipt": ""}
    _retire_notices(tx, paper)
    if assignee and assignee != tx.by.actor:
        link, key = f"{IN}/{paper.id}", "incoming.given"
        notify(tx.connection, assignee, key, tx.now, link=link, due=due, serial=paper.serial)
    order: dict[str, object] = {"assignee": assignee, "handler": handler, "due": due}
    if instruction is not None:
        order["instruction"] = instruction
    return amend(tx, paper, state=State.ASSIGNED, outcome="", **order, **passed)
