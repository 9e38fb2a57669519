"""Merges and splits petitions, and takes either back. No text is changed by it."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import or_, select

from hub.errors import UserError
from office.petitions import store
from office.petitions.likeness.rules import MOST_PARTS, Verdict
from office.petitions.likeness.tables import pairs, verdicts
from office.petitions.rules import HAS_ANSWER, UNCOUNTED, State
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import ColumnElement, Connection, RowMapping

    from office.kit.changes import Change

UNSENT = (State.RECEIVED, State.CLASSIFIED)
_INHERITED = ("received", "source", "meeting", "round", "session", "commune", "place", "district")


class Family(NamedTuple):
    """A petition's relatives, as rows."""

    into: RowMapping | None
    merged: list[RowMapping]
    parent: RowMapping | None
    parts: list[RowMapping]
    earlier: list[RowMapping]  # what it repeats, the oldest first
    repeats: list[RowMapping]
    related: list[RowMapping]


def family(connection: Connection, petition: int) -> Family:
    row, it = store.read(connection, petition), petitions.c
    related = select(verdicts.c.petition + verdicts.c.other - petition).where(
        _about(petition), verdicts.c.verdict == Verdict.RELATED
    )
    return Family(
        into=store.read(connection, row["merged_into"]) if row["merged_into"] else None,
        merged=_rows(connection, it.merged_into == petition),
        parent=store.read(connection, row["parent"]) if row["parent"] else None,
        parts=_rows(connection, it.parent == petition),
        earlier=earlier_ones(connection, row),
        repeats=_rows(connection, it.repeat_of == petition),
        related=_rows(connection, it.id.in_(related)),
    )


def is_free(row: RowMapping) -> bool:
    """Whether no letter of transfer names it yet."""
    return row["state"] in UNSENT and not row["transfer"]


def may_merge(row: RowMapping, into: RowMapping) -> bool:
    """What is said after an answer must not be counted as answered."""
    return is_free(row) and into["state"] not in (*UNCOUNTED, *HAS_ANSWER)


def is_again(row: RowMapping, earlier: RowMapping) -> bool:
    """Whether one matter in both is better counted twice, each in its own report."""
    rounds = {row["round"], earlier["round"]} - {""}
    return len(rounds) > 1 or not may_merge(row, earlier)


def same_matter(tx: Change, petition: int, other: int) -> Verdict:
    """Merge, or note a repeat where the other is answered or belongs to an earlier session."""
    if is_again(store.read(tx.connection, petition), _head(tx.connection, other)):
        repeat(tx, petition, other)
        return Verdict.REPEAT
    merge(tx, petition, other)
    return Verdict.MERGED


def merge(tx: Change, petition: int, into: int) -> None:
    """Let a petition share the fate of another. `merged_into` always names a counted one."""
    row, head = store.read(tx.connection, petition), _head(tx.connection, into)
    if not may_merge(row, head):
        raise UserError("likeness.cannot_merge")
    remember(tx, petition, head["id"], Verdict.MERGED)
    for follower in _rows(tx.connection, petitions.c.merged_into == petition):
        store.amend(tx, follower["id"], merged_into=head["id"])
    store.move(tx, petition, State.MERGED, merged_into=head["id"])
    _hand_over_pairs(tx.connection, petition, head["id"])


def _hand_over_pairs(connection: Connection, petition: int, head: int) -> None:
    """What resembled the merged one is now asked about the one it went into."""
    ends = (petition, head)
    near = select(pairs).where(pairs.c.petition.in_(ends) | pairs.c.other.in_(ends))
    rows = connection.execute(near).all()
    known = {frozenset((entry.petition, entry.other)) for entry in rows} | {frozenset({head})}
    for row in rows:
        one, other = (head if end == petition else end for end in (row.petition, row.other))
        if frozenset((one, other)) not in known:
            connection.execute(pairs.insert().values(petition=one, other=other, score=row.score))


def unmerge(tx: Change, petition: int) -> None:
    """Count a merged petition on its own again, with those that were merged into it."""
    head = store.read(tx.connection, petition)["merged_into"]
    if not head or store.read(tx.connection, head)["state"] == State.MOVED:
        raise UserError("petitions.moved_on")
    for follower in _brought(tx.connection, petition):
        store.amend(tx, follower, merged_into=petition)
    merged = select(verdicts).filter_by(petition=petition, verdict=Verdict.MERGED)
    row = tx.connection.execute(merged).first()
    store.move(tx, petition, State(row.state) if row else State.RECEIVED, merged_into=None)
    if row:
        tx.update(verdicts, row.id, verdict=Verdict.APART)


def repeat(tx: Change, petition: int, earlier: int) -> None:
    """Note that voters have raised a matter again."""
    before = _head(tx.connection, earlier)
    if petition in {row["id"] for row in earlier_ones(tx.connection, before)}:
        raise UserError("likeness.circle")
    if former := store.read(tx.connection, petition)["repeat_of"]:
        remember(tx, petition, former, Verdict.RELATED)
    remember(tx, petition, before["id"], Verdict.REPEAT)
    store.amend(tx, petition, repeat_of=before["id"])


def remember(tx: Change, petition: int, other: int, verdict: Verdict) -> None:
    """Keep the last word on a pair, so that nobody is asked about it again."""
    if petition == other:
        raise UserError("likeness.itself")
    for one, two in ((petition, other), (other, petition)):
        if store.read(tx.connection, one)["repeat_of"] == two:
            store.amend(tx, one, repeat_of=None)
    if row := verdict_on(tx.connection, petition, other):
        tx.delete(verdicts, row["id"])
    state = store.read(tx.connection, petition)["state"]
    tx.insert(verdicts, petition=petition, other=other, verdict=verdict, state=state)


def verdict_on(connection: Connection, petition: int, other: int) -> RowMapping | None:
    query = select(verdicts).where(_about(petition), _about(other))
    return connection.execute(query).mappings().first()


def split(tx: Change, petition: int, texts: Sequence[str]) -> list[int]:
    """Put a petition for each of its matters in its place. Each is classified anew."""
    row = store.read(tx.connection, petition)
    if not is_free(row):
        raise UserError("likeness.cannot_split")
    if _rows(tx.connection, petitions.c.merged_into == petition):
        raise UserError("likeness.split_merged")
    if not 2 <= len(set(texts)) == len(texts) <= MOST_PARTS:
        raise UserError("likeness.two_parts")
    same = {name: row[name] for name in _INHERITED}
    store.move(tx, petition, State.SPLIT)
    return [store.add(tx, text=text, parent=petition, **same) for text in texts]


def may_rejoin(connection: Connection, parts: Sequence[RowMapping]) -> bool:
    ids = [part["id"] for part in parts]
    leaning = petitions.c.merged_into.in_(ids) | petitions.c.repeat_of.in_(ids)
    return bool(parts) and all(map(is_free, parts)) and not _rows(connection, leaning)


def rejoin(tx: Change, petition: int) -> None:
    """Take a split back, while none of its parts has gone its own way."""
    parts = _rows(tx.connection, petitions.c.parent == petition)
    if not may_rejoin(tx.connection, parts):
        raise UserError("likeness.cannot_rejoin")
    for part in parts:
        for said in tx.connection.scalars(select(verdicts.c.id).where(_about(part["id"]))).all():
            tx.delete(verdicts, said)
        tx.delete(petitions, part["id"])
    store.move(tx, petition, State.RECEIVED)


def _about(petition: int) -> ColumnElement[bool]:
    return or_(verdicts.c.petition == petition, verdicts.c.other == petition)


def _rows(connection: Connection, which: ColumnElement[bool]) -> list[RowMapping]:
    query = select(petitions).where(which).order_by(petitions.c.id)
    return list(connection.execute(query).mappings())


def _head(connection: Connection, petition: int) -> RowMapping:
    row = store.read(connection, petition)
    return store.read(connection, row["merged_into"]) if row["merged_into"] else row


def earlier_ones(connection: Connection, row: RowMapping) -> list[RowMapping]:
    chain: dict[int, RowMapping] = {}
    while row["repeat_of"] and row["repeat_of"] not in chain:
        row = store.read(connection, row["repeat_of"])
        chain[row["id"]] = row
    return list(reversed(chain.values()))


def _brought(connection: Connection, petition: int) -> list[int]:
    merged = select(verdicts.c.petition).filter_by(other=petition, verdict=Verdict.MERGED)
    direct = connection.scalars(merged).all()
    return [*direct, *(further for entry in direct for further in _brought(connection, entry))]
