"""Finds the words behind a subject. A new kind of source adds its line to `SOURCES`.

A reader gets the subject without its prefix, and returns nothing for what does not exist or may
not become a task. The actor is None for the demonstration.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from office.incoming import tables as arrivals
from office.kit.rights import may
from office.kit.rights.tables import post, unit
from office.kit.tables.cells import written
from office.kit.written import id_in
from office.ledger.articles import articles_of, resolution_of
from office.ledger.tables import promises
from office.petitions.rules import State
from office.petitions.tables import petitions
from office.record.resolutions.records import ISSUED, path_of
from office.registers.books import IN
from office.supervision import conclusion
from office.tasks.assigning import Origin
from office.tasks.giving.passage import Passage
from office.tasks.giving.tables import instructions
from office.tasks.rules import Source

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Connection

    from office.kit.rights import Actor

    Reader = Callable[[Connection, str, Actor | None], list[Passage]]

UNCOUNTED = (State.MERGED, State.SPLIT, State.MOVED)
UNFINISHED = (arrivals.State.NEW, arrivals.State.ASSIGNED)


def passages_of(connection: Connection, subject: str, actor: Actor | None) -> list[Passage]:
    prefix, _, key = subject.partition(":")
    known = prefix in SOURCES and subject.isprintable()
    return SOURCES[prefix](connection, key, actor) if known else []


def _resolution(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    """`session:item` gives all its articles, `session:item:article` one."""
    row, wanted = resolution_of(connection, key), None
    if row is None:
        key, _, wanted = key.rpartition(":")
        row = resolution_of(connection, key)
    if row is None:
        return []
    about = row.title[:1].lower() + row.title[1:]
    name = text("vi", "giving.of_resolution", name=row.notation or about)
    path = f"{ISSUED}/{row.id}" if row.notation else path_of(row.session, row.item)
    found = []
    for number, lines in articles_of(connection, row.id).items():
        title = text("vi", "giving.of_article", number=number, name=name)
        origin = _origin(Source.RESOLUTION, f"{key}:{number}", title, path, row.session)
        if wanted in (None, number):
            found.append(Passage(origin=origin, text="\n".join(lines), day=row.day, whole=name))
    return found


def _promise(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    """The ledger's copy holds only what was said in the open."""
    row = connection.execute(select(promises).filter_by(id=key)).first()
    if row is None:
        return []
    title = text("vi", "giving.of_promise", body=row.body, day=written(row.day))
    path = f"/office/ledger/thread?promise={row.id}"
    origin = _origin(Source.PROMISE, row.id, title, path, row.session)
    return [Passage(origin=origin, text=row.text, day=row.day, lead=row.body, due=row.due)]


def _petition(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    row = connection.execute(select(petitions).filter_by(id=id_in(key))).first()
    if row is None or row.state in UNCOUNTED:
        return []
    title = text("vi", "giving.of_petition", code=row.code)
    origin = _origin(Source.PETITION, row.id, title, f"/office/petitions/{row.id}", row.session)
    helping = tuple(filter(None, map(str.strip, row.helping.split(";"))))
    known = {"lead": row.body, "helping": helping, "due": row.result_due, "place": row.place}
    return [Passage(origin=origin, text=row.text, day=row.received, single=True, **known)]


def _document(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    own = select(arrivals.incoming).filter_by(id=id_in(key))
    row = connection.execute(own).mappings().first()
    if not row or row["state"] not in UNFINISHED or (actor and not may(actor, arrivals.READ, row)):
        return []
    title = text("vi", "giving.of_document", serial=row["serial"], sender=row["sender"])
    origin = _origin(Source.DOCUMENT, row["id"], title, f"{IN}/{row['id']}", None)
    lead = _own_unit(connection, row["assignee"]) or row["handler"]
    known = {"lead": lead, "person": row["assignee"], "due": row["due"]}
    if row["instruction"]:
        known |= {"text": row["instruction"], "whole": row["title"]}
    else:
        known |= {"text": row["title"], "single": True}
    return [Passage(origin=origin, day=row["arrived"], **known)]


def _instruction(connection: Connection, key: str, actor: Actor | None) -> list[Passage]:
    row = connection.execute(select(instructions).filter_by(id=id_in(key))).first()
    if row is None:
        return []
    title = text("vi", "giving.of_instruction", name=row.title, day=written(row.day))
    origin = _origin(Source.INSTRUCTION, row.id, title, "", None)
    return [Passage(origin=origin, text=row.text, day=row.day)]


def _own_unit(connection: Connection, person: str) -> str:
    held = select(unit.c.name).join_from(post, unit).order_by(post.c.id.desc())
    held = held.where(post.c.person == person, post.c.last_day.is_(None), unit.c.last_day.is_(None))
    return connection.scalar(held.where(unit.c.kind.in_(("office", "committee")))) or ""


def _origin(source: Source, key: object, title: str, path: str, session: int | None) -> Origin:
    subject = f"{source}:{key}"
    return Origin(
        source=source, subject=subject, source_title=title, source_path=path, session=session
    )


SOURCES: dict[str, Reader] = {
    "resolution": _resolution,
    "promise": _promise,
    "petition": _petition,
    "document": _document,
    "conclusion": conclusion.passages,
    "instruction": _instruction,
}
