"""Writes the incoming register: the next số đến, the lines of an older book, and doubles."""

from __future__ import annotations

from itertools import chain, count
from string import ascii_lowercase
from typing import TYPE_CHECKING, Any

from sqlalchemy import func, select

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.incoming.forms import USUAL, BookForm
from office.incoming.tables import READ, State, identity, incoming
from office.kit.acts import Bulk
from office.kit.imports.importer import Importer
from office.kit.lists import keys_of
from office.kit.rights import actor_of, permitted
from office.kit.written import id_in
from office.registers.books import IN
from office.registers.days import doubt_about
from office.registers.filling import NOT_SECRET
from office.registers.rights import KEEP

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import date

    from sqlalchemy import Connection, RowMapping

    from hub.web.asking import Ask
    from office.kit.changes import Change
    from office.kit.rights import Actor

TEXTS = ("notation", "note", "handler", "assignee", "instruction", "receipt", "outcome")
BLANK = dict.fromkeys(TEXTS, "") | {"urgency": USUAL, "secrecy": NOT_SECRET, "dated": None}


def asked_paper(connection: Connection, ask: Ask) -> RowMapping:
    found = select(incoming).filter_by(id=id_in(ask.path["id"]))
    readable = found.where(permitted(actor_of(ask), READ, incoming))
    if row := connection.execute(readable).mappings().first():
        return row
    raise Refused("doors.no_page")


def next_serial(connection: Connection, year: int) -> int:
    return (connection.scalar(select(func.max(incoming.c.number)).filter_by(year=year)) or 0) + 1


def clock_doubt(connection: Connection, today: date) -> Refused | None:
    typed = ~incoming.c.imported, incoming.c.state != State.RETURNED
    last = connection.scalar(select(func.max(incoming.c.arrived)).where(*typed))
    return doubt_about(connection, today, last=last, latest=last)


def enter(c: Change, values: Mapping[str, Any], owner: str) -> int:
    """Give a paper the next số đến of the year in which it arrived."""
    if doubt := clock_doubt(c.connection, hall_time(c.now).date()):
        raise doubt
    serial = str(next_serial(c.connection, values["arrived"].year))
    return _insert(c, {**values, "serial": serial, "state": State.NEW, "imported": False}, owner)


def amend(c: Change, row: RowMapping, /, **values: Any) -> int:
    c.update(incoming, row["id"], **values, **keys_of(incoming, {**row, **values}))
    return int(row["id"])


def double_of(connection: Connection, values: Mapping[str, Any]) -> RowMapping | None:
    """Return the entry of the same paper, also where its sender was spelt differently."""
    same = incoming.c.identity == identity(values)
    if values["notation"] and values["dated"]:
        same |= (incoming.c.notation == values["notation"]) & (incoming.c.dated == values["dated"])
    standing = select(incoming).where(same, incoming.c.state != State.RETURNED)
    return connection.execute(standing.order_by(incoming.c.id).limit(1)).mappings().first()


def _insert(c: Change, values: Mapping[str, Any], owner: str) -> int:
    number = int(values["serial"].rstrip(ascii_lowercase))
    row = {**BLANK, **values, "owner": owner, "year": values["arrived"].year, "number": number}
    return int(c.insert(incoming, **row, **keys_of(incoming, row)))


def _copy(c: Change, actor: Actor, values: dict[str, Any]) -> int:
    """Keep a line's own số đến, with a letter if another paper has it; only one not due is open."""
    number = int(values["serial"].rstrip(ascii_lowercase))
    alike = select(incoming.c.serial).filter_by(year=values["arrived"].year, number=number)
    taken = set(c.connection.scalars(alike))
    lettered = (f"{number}{letter * times}" for times in count(1) for letter in ascii_lowercase)
    serial = next(it for it in chain([values["serial"]], lettered) if it not in taken)
    open = values["due"] and values["due"] >= hall_time(c.now).date()
    state = (State.ASSIGNED if values["handler"] else State.NEW) if open else State.DONE
    return _insert(c, values | {"serial": serial, "state": state, "imported": True}, actor.person)


def _undo_import(c: Change, _: Actor, changes: list[int]) -> None:
    """Only lines of an older book can be taken out again: their numbers were not given here."""
    for done in c.undo(changes[0]):
        if done.table != incoming.name or done.before or not (done.after or {})["imported"]:
            raise Refused("doors.no_page")


UNDOING = Bulk("incoming.undoing", IN, {"undo": _undo_import})
IMPORTER = Importer(
    name="incoming",
    path=IN,
    table=incoming,
    form=BookForm,
    read=READ,
    write=KEEP,
    add=_copy,
    headings={
        "arrived": ["Ngày nhận", "Ngày tháng đến"],
        "sender": ["Nơi gửi", "Cơ quan ban hành", "Cơ quan gửi", "Nơi ban hành", "Đơn vị gửi"],
        "notation": ["Số ký hiệu", "Số hiệu", "Số văn bản", "Số và ký hiệu", "Số KH"],
        "dated": ["Ngày văn bản", "Ngày ban hành", "Ngày tháng", "Ngày ký", "Ngày VB"],
        "title": ["Trích yếu", "Tên loại", "Nội dung"],
        "handler": ["Người nhận", "Đơn vị nhận", "Người xử lý", "Nơi nhận"],
        "due": ["Hạn", "Thời hạn"],
    },
)
