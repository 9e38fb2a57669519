"""The one store of what is public on the portal.

A kind and a key identify each public thing. An edition never changes: a correction is a new
version. Its head is its row without the content, and `shape` is the type into which the content is
decoded. An edition "waits for its hour" if it is published but its `shows_at` is still ahead.
`acts` logs who changed an edition's state.

publish(tx, "promises", "3-120", EditionDraft(title=title, day=day, content=promise))
found = one(connection, "promises", "3-120", now, Promise)  # `found.content` is a Promise

That is the edition as it was stored. What the public gets is read through `reading.py`.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import date
from enum import StrEnum, auto
from hashlib import sha256
from typing import Any

import msgspec
from msgspec import Struct
from sqlalchemy import (
    ColumnElement,
    Connection,
    FromClause,
    Select,
    Update,
    bindparam,
    exists,
    func,
    select,
)

from db.engine import chunked
from office.kit.changes import Change
from office.kit.council.cached_sql import cached_sql
from office.kit.council.profile import current_profile, module_on
from office.kit.database.records import Record, fetch_all
from office.kit.database.tables import redactions
from office.public.publishing.tables import acts, change_count, edition_files, editions

HEADS = select(*editions.c["id", "kind", "key", "version", "state", "title", "day"]).add_columns(
    editions.c.shows_at, editions.c.digest
)
# The module of each kind of edition, or of open data, that has one.
KIND_MODULES = {
    "petitions": "petitions",
    "meetings": "petitions",
    "promises": "supervision",
    "conclusions": "supervision",
    "feedback": "feedback",
}
LAST_VERSION = 2**31 - 1
MOST_DECODED = 20_000
_LATER = editions.alias("later")
_STAMP = select(
    select(change_count.c.changes).scalar_subquery(),
    select(func.max(acts.c.id)).scalar_subquery(),
    select(func.max(redactions.c.id)).scalar_subquery(),  # an erasure may be all that is written
    select(func.max(editions.c.shows_at))
    .where(editions.c.shows_at <= bindparam("now", type_=editions.c.shows_at.type))
    .scalar_subquery(),
)
_decoded: dict[tuple[str, str, type], tuple[str, Any]] = {}


class State(StrEnum):
    PREPARED = auto()  # for a clerk to read first
    PUBLISHED = auto()  # public from its hour
    WITHDRAWN = auto()
    ERASED = auto()


class EditionDraft(Struct, frozen=True, kw_only=True):
    """The content from which an edition is made, with the sources that it rests on.

    The edition is erased if one of its items or renditions becomes secret.
    """

    title: str
    day: date
    content: object  # a struct that holds only what is public
    items: Sequence[tuple[int, str]] = ()  # session and agenda item
    renditions: Sequence[int] = ()
    files: Sequence[str] = ()  # digests of kept files, which stay for as long as the edition

    @property
    def digest(self) -> str:
        return sha256(msgspec.json.encode(self.content)).hexdigest()


class EditionHead(Record, frozen=True):
    id: int
    kind: str
    key: str
    version: int
    state: str
    title: str
    day: date
    shows_at: int
    digest: str


class Edition[Content](Struct, frozen=True):
    kind: str
    key: str
    version: int
    title: str
    day: date
    shows_at: int
    digest: str
    content: Content


def kind_on(kind: str) -> bool:
    """Return False if the kind's module is off. Its editions are then kept but not shown."""
    return module_on(KIND_MODULES.get(kind, ""))


def stamp(connection: Connection, now: int) -> str:
    """Return a text that changes whenever what is public may change. It reads only indexes."""
    row = connection.execute(_STAMP, {"now": now}).one()
    return "-".join(str(part or 0) for part in (*row, *sorted(current_profile().modules_off)))


def count_change(connection: Connection) -> None:
    """Change the stamp. The end of every `change` does, so only a plain `write` must call this."""
    counted = change_count.update().values(changes=change_count.c.changes + 1)
    if not connection.execute(counted).rowcount:
        connection.execute(change_count.insert().values(id=1, changes=1))


@cached_sql
def _newest_public(kind: str) -> Select[*tuple[Any, ...]]:
    """Return the query for the newest public version of each thing. It takes `now`."""
    now = bindparam("now", type_=editions.c.shows_at.type)
    same = (_LATER.c.kind == editions.c.kind) & (_LATER.c.key == editions.c.key)
    outdated = exists().where(same, _LATER.c.version > editions.c.version, _is_public(_LATER, now))
    wanted = HEADS.where(editions.c.kind == kind, _is_public(editions, now), ~outdated)
    return wanted.order_by(editions.c.day.desc(), editions.c.key.desc())


def every[Content](
    connection: Connection, kind: str, now: int, shape: type[Content]
) -> list[Edition[Content]]:
    """Return the newest public version of everything of a kind, the latest day first."""
    rows = connection.execute(_newest_public(kind), {"now": now})
    return opened(connection, [EditionHead(*row) for row in rows], shape)


def one[Content](
    connection: Connection, kind: str, key: str, now: int, shape: type[Content], version: int = 0
) -> Edition[Content] | None:
    """Return a public version, the newest unless one is named."""
    if not 0 <= version <= LAST_VERSION or not kind_on(kind):
        return None
    wanted = HEADS.where(edition_condition(kind, key), _is_public(editions, now))
    wanted = wanted.filter_by(version=version) if version else wanted
    heads = fetch_all(connection, EditionHead, wanted.order_by(editions.c.version.desc()).limit(1))
    return next(iter(opened(connection, heads, shape)), None)


def versions(connection: Connection, kind: str, key: str, now: int) -> dict[int, int]:
    """Return the public versions, oldest first, each with the moment from which it showed."""
    wanted = HEADS.where(edition_condition(kind, key), _is_public(editions, now)).order_by(
        editions.c.version
    )
    return {row.version: row.shows_at for row in connection.execute(wanted)}


def public_heads(
    connection: Connection, kind: str, keys: Collection[str], now: int
) -> list[EditionHead]:
    """Return all public versions of some things, the oldest first."""
    wanted = HEADS.where(editions.c.kind == kind, editions.c.key.in_(list(keys)))
    query = wanted.where(_is_public(editions, now)).order_by(editions.c.version)
    return fetch_all(connection, EditionHead, query)


def opened[Content](
    connection: Connection, heads: Sequence[EditionHead], shape: type[Content]
) -> list[Edition[Content]]:
    """Return the editions of some heads with their decoded content, leaving out erased ones.

    One version of each thing is cached.
    """
    kept = (_decoded.get((row.kind, row.key, shape)) for row in heads)
    contents = dict(filter(None, kept))
    if len(_decoded) > MOST_DECODED:
        _decoded.clear()
    for some in chunked([row.id for row in heads if row.digest not in contents]):
        whole = select(editions).where(editions.c.id.in_(some), editions.c.state != State.ERASED)
        for row in connection.execute(whole):
            contents[row.digest] = msgspec.json.decode(row.content, type=shape)
            _decoded[row.kind, row.key, shape] = row.digest, contents[row.digest]
    return [
        Edition(
            head.kind,
            head.key,
            head.version,
            head.title,
            head.day,
            head.shows_at,
            head.digest,
            contents[head.digest],
        )
        for head in heads
        if head.digest in contents
    ]


def edition_condition(kind: str, key: str) -> ColumnElement[bool]:
    # An address may hold a NUL, which PostgreSQL refuses.
    return (editions.c.kind == kind) & (editions.c.key == key.replace("\0", " "))


def prepared(kind: str, key: str) -> ColumnElement[bool]:
    """Return the condition for a thing's edition that is prepared but not yet published."""
    return edition_condition(kind, key) & (editions.c.state == State.PREPARED)


def _is_public(table: FromClause, now: int | ColumnElement[int]) -> ColumnElement[bool]:
    """Return the condition that an edition is published and its hour has come."""
    return (table.c.state == State.PUBLISHED) & (table.c.shows_at <= now)


def publish(tx: Change, kind: str, key: str, draft: EditionDraft, shows_at: int = 0) -> int:
    """Make a draft public, now or from an hour on, and return its version."""
    return publish_all(tx, kind, {key: draft}, shows_at)[key]


def publish_all(
    tx: Change, kind: str, drafts: Mapping[str, EditionDraft], shows_at: int = 0
) -> dict[str, int]:
    """Publish drafts by key, in a few statements for each 500, and return their versions.

    Each replaces a version that is prepared or waits for its hour. The same content as is public
    already makes no new version.
    """
    numbers = {}
    public = {"state": State.PUBLISHED, "shows_at": max(shows_at, tx.now)}
    for keys in chunked(drafts):
        of_keys = (editions.c.kind == kind) & editions.c.key.in_(keys)
        latest, new = {head.key: head for head in _drop_unseen(tx, of_keys)}, []
        for key in keys:
            row = _values(kind, key, drafts[key])
            last = latest.get(key)
            numbers[key] = last.version if last else 0
            is_unchanged = last and last.state == State.PUBLISHED and last.digest == row["digest"]
            if not is_unchanged:
                numbers[key] += 1
                new.append(row | public | {"version": numbers[key]})
        _log(tx, _insert(tx.connection, new, drafts))
    return numbers


def _drop_unseen(tx: Change, which: ColumnElement[bool]) -> Sequence[EditionHead]:
    """Drop the editions that are prepared or wait for their hour; return the rest, oldest first."""
    query = HEADS.where(which).order_by(editions.c.version)
    heads = fetch_all(tx.connection, EditionHead, query)
    if all(head.state != State.PREPARED and head.shows_at <= tx.now for head in heads):
        return heads
    remove(tx.connection, which & (editions.c.state == State.PREPARED))
    _call_off(tx, which)
    return fetch_all(tx.connection, EditionHead, query)


def prepare(connection: Connection, kind: str, key: str, draft: EditionDraft) -> EditionHead:
    """Keep a draft that nobody outside sees, in place of an earlier one; return its head."""
    remove(connection, prepared(kind, key))
    row = _values(kind, key, draft) | {"version": 0, "state": State.PREPARED, "shows_at": 0}
    return _insert(connection, [row], {key: draft})[0]


def _values(kind: str, key: str, draft: EditionDraft) -> dict[str, object]:
    return {
        "kind": kind,
        "key": key,
        "title": draft.title.replace("\0", ""),
        "day": draft.day,
        "digest": draft.digest,
        "items": list(draft.items),
        "renditions": list(draft.renditions),
        "content": msgspec.json.encode(draft.content).decode(),
    }


def _insert(
    connection: Connection, rows: list[dict[str, object]], drafts: Mapping[str, EditionDraft]
) -> list[EditionHead]:
    """Store editions with their drafts' files, and return their heads."""
    if not rows:
        return []
    inserted = connection.execute(editions.insert().returning(*HEADS.selected_columns), rows)
    heads = sorted(map(EditionHead.from_row, inserted), key=lambda head: head.id)
    kept = [
        {"edition": head.id, "file": file}
        for head in heads
        for file in sorted(set(drafts[head.key].files))
    ]
    if kept:
        connection.execute(edition_files.insert(), kept)
    return heads


def release(tx: Change, head: EditionHead, shows_at: int = 0) -> int:
    """Publish what was prepared, in place of a version that still waits for its hour.

    The same content as is public already makes no new version.
    """
    condition, itself = edition_condition(head.kind, head.key), editions.c.id == head.id
    call_off(tx, head.kind, head.key)
    newest_first = HEADS.where(condition).order_by(editions.c.version.desc())
    last = fetch_all(tx.connection, EditionHead, newest_first)[0]
    if last.state == State.PUBLISHED and last.digest == head.digest:
        remove(tx.connection, itself)
        return last.version
    published = editions.update().values(
        state=State.PUBLISHED, version=last.version + 1, shows_at=max(shows_at, tx.now)
    )
    _update_and_log(tx, published.where(itself))
    return last.version + 1


def call_off(tx: Change, kind: str, key: str) -> None:
    """Drop a version that waits for its hour. Nobody has seen it, so its number is free again."""
    _call_off(tx, edition_condition(kind, key))


def _call_off(tx: Change, which: ColumnElement[bool]) -> None:
    waiting = which & (editions.c.shows_at > tx.now) & (editions.c.state == State.PUBLISHED)
    if dropped := mark(tx, waiting, State.WITHDRAWN):
        remove(tx.connection, editions.c.id.in_(dropped))


def withdraw(tx: Change, kind: str, key: str) -> None:
    """Take every version off the portal for good. Publishing again makes a new one."""
    call_off(tx, kind, key)
    mark(tx, edition_condition(kind, key) & (editions.c.state == State.PUBLISHED), State.WITHDRAWN)


def erase(tx: Change, which: ColumnElement[bool]) -> None:
    """Blank the content of some editions, and release their files."""
    remove(tx.connection, which & (editions.c.state == State.PREPARED))
    erased = editions.update().values(
        state=State.ERASED, title="", content="", items=[], renditions=[]
    )
    gone = _update_and_log(tx, erased.where(which & (editions.c.state != State.ERASED)))
    tx.connection.execute(edition_files.delete().where(edition_files.c.edition.in_(gone)))


def mark(tx: Change, which: ColumnElement[bool], state: State) -> list[int]:
    """Give editions a state, log who did, and return their ids."""
    return _update_and_log(tx, editions.update().where(which).values(state=state))


def _update_and_log(tx: Change, changed: Update) -> list[int]:
    heads = fetch_all(tx.connection, EditionHead, changed.returning(*HEADS.selected_columns))
    _log(tx, heads)
    return [head.id for head in heads]


def _log(tx: Change, heads: Sequence[EditionHead]) -> None:
    by = {"actor": tx.by.actor, "at": tx.now}
    rows = [
        {"kind": head.kind, "key": head.key, "version": head.version, "digest": head.digest}
        | {"state": head.state, **by}
        for head in heads
    ]
    tx.insert_all(acts, rows)


def remove(connection: Connection, which: ColumnElement[bool]) -> None:
    """Delete editions that were never public."""
    ids = select(editions.c.id).where(which)
    connection.execute(edition_files.delete().where(edition_files.c.edition.in_(ids)))
    connection.execute(editions.delete().where(which))
