"""Merges and splits petitions, and takes either back. No text is changed by it."""

from collections.abc import Sequence
from typing import NamedTuple

from sqlalchemy import ColumnElement, Connection, or_, select

from hub.errors import UserError
from office.casework.petitions import store
from office.casework.petitions.answering.notifications import notify_about_petitions
from office.casework.petitions.likeness.belongings import hand_over
from office.casework.petitions.likeness.rules import MOST_PARTS, Verdict
from office.casework.petitions.likeness.tables import PairVerdict, pairs, verdicts
from office.casework.petitions.rules import HAS_ANSWER, UNCOUNTED, WITH_BODY, State
from office.casework.petitions.tables import Petition, petitions
from office.kit.changes import Change, history
from office.kit.database.records import fetch_first

UNSENT = (State.RECEIVED, State.CLASSIFIED)
_INHERITED = ("received", "source", "meeting", "round", "session", "commune", "place", "district")


class Family(NamedTuple):
    into: Petition | None
    merged: list[Petition]
    parent: Petition | None
    parts: list[Petition]
    earlier: list[Petition]  # what it repeats, the oldest first
    repeats: list[Petition]
    related: list[Petition]


def family(connection: Connection, petition: int) -> Family:
    row = store.load_petition(connection, petition)
    related = select(verdicts.c.petition + verdicts.c.other - petition).where(
        _about(petition), verdicts.c.verdict == Verdict.RELATED
    )
    return Family(
        into=store.load_petition(connection, row.merged_into) if row.merged_into else None,
        merged=store.list_petitions(connection, petitions.c.merged_into == petition),
        parent=store.load_petition(connection, row.parent) if row.parent else None,
        parts=store.list_petitions(connection, petitions.c.parent == petition),
        earlier=earlier_ones(connection, row),
        repeats=store.list_petitions(connection, petitions.c.repeat_of == petition),
        related=store.list_petitions(connection, petitions.c.id.in_(related)),
    )


def is_free(row: Petition) -> bool:
    """Return whether a petition is unsent, so that it may be merged, split or reclassified."""
    return row.state in UNSENT and not row.transfer


def may_merge(row: Petition, into: Petition) -> bool:
    """Return whether a petition may be merged into another.

    It may not join an answered one, or it would count as answered.
    """
    return is_free(row) and into.state not in (*UNCOUNTED, *HAS_ANSWER)


def is_again(row: Petition, earlier: Petition) -> bool:
    """Return whether a petition repeats an earlier one instead of being merged into it.

    Then both count, each in the report on its own round.
    """
    rounds = {row.round, earlier.round} - {""}
    return len(rounds) > 1 or not may_merge(row, earlier)


def merge_or_repeat(tx: Change, petition: int, other: int) -> Verdict:
    """Merge, or note a repeat where the other is answered or belongs to an earlier session."""
    if is_again(
        store.load_petition(tx.connection, petition), store.read_head(tx.connection, other)
    ):
        repeat(tx, petition, other)
        return Verdict.REPEAT
    merge(tx, petition, other)
    return Verdict.MERGED


def merge(tx: Change, petition: int, into: int) -> None:
    """Merge a petition, and those merged into it, into another.

    `merged_into` always names a counted petition.
    """
    row, head = store.load_petition(tx.connection, petition), store.read_head(tx.connection, into)
    if not may_merge(row, head):
        raise UserError("likeness.cannot_merge")
    save_verdict(tx, petition, head.id, Verdict.MERGED)
    for follower in store.list_petitions(tx.connection, petitions.c.merged_into == petition):
        store.amend(tx, follower.id, merged_into=head.id)
    store.move(tx, petition, State.MERGED, merged_into=head.id)
    _hand_over_pairs(tx.connection, petition, head.id)
    tell_body(tx, head, "answering.notice_merged")


def tell_body(tx: Change, head: Petition, key: str) -> None:
    """Tell the body that works on a petition, if one does, that it has other words to answer."""
    if head.state in WITH_BODY:
        notify_about_petitions(tx.connection, [head], key, tx.now)


def _hand_over_pairs(connection: Connection, petition: int, head: int) -> None:
    """Copy a merged petition's similar pairs to the petition that it went into."""
    ends = (petition, head)
    near = select(pairs).where(pairs.c.petition.in_(ends) | pairs.c.other.in_(ends))
    rows = connection.execute(near).all()
    known = {frozenset((entry.petition, entry.other)) for entry in rows} | {frozenset({head})}
    for row in rows:
        first, other = (head if end == petition else end for end in (row.petition, row.other))
        if frozenset((first, other)) not in known:
            connection.execute(pairs.insert().values(petition=first, other=other, score=row.score))


def take_back_pairs(connection: Connection, petition: int, head: int) -> None:
    """Delete the copies that `_hand_over_pairs` made. Each has the score of its original."""
    if len({store.load_petition(connection, id).text for id in (petition, head)}) == 1:
        return  # the same words have the same pairs
    own = select(pairs).where((pairs.c.petition == petition) | (pairs.c.other == petition))
    for row in connection.execute(own).all():
        first, other = (head if end == petition else end for end in (row.petition, row.other))
        connection.execute(pairs.delete().filter_by(petition=first, other=other, score=row.score))


def unmerge(tx: Change, petition: int) -> None:
    """Count a merged petition on its own again, with those that were merged into it."""
    head = store.load_petition(tx.connection, petition).merged_into
    if not head or store.load_petition(tx.connection, head).state == State.MOVED:
        raise UserError("petitions.moved_on")
    for follower in _merged_into(tx.connection, petition):
        store.amend(tx, follower, merged_into=petition)
    merged = select(verdicts).filter_by(petition=petition, verdict=Verdict.MERGED)
    row = fetch_first(tx.connection, PairVerdict, merged)
    store.move(tx, petition, State(row.state) if row else State.RECEIVED, merged_into=None)
    if row:
        tx.update(verdicts, row.id, verdict=Verdict.APART)
    take_back_pairs(tx.connection, petition, head)
    tell_body(tx, store.load_petition(tx.connection, head), "answering.notice_unmerged")


def release_merged(tx: Change, petition: int) -> None:
    """Unmerge the petitions in one that is about to end without an answer."""
    followers = store.list_petitions(tx.connection, petitions.c.merged_into == petition)
    nested = {id for row in followers for id in _merged_into(tx.connection, row.id)}
    for row in followers:
        if row.id not in nested:  # the others leave with the one that they were merged into
            unmerge(tx, row.id)


def repeat(tx: Change, petition: int, earlier: int) -> None:
    before = store.read_head(tx.connection, earlier)
    if petition in {row.id for row in earlier_ones(tx.connection, before)}:
        raise UserError("likeness.circle")
    if former := store.load_petition(tx.connection, petition).repeat_of:
        save_verdict(tx, petition, former, Verdict.RELATED)
    save_verdict(tx, petition, before.id, Verdict.REPEAT)
    store.amend(tx, petition, repeat_of=before.id)


def save_verdict(tx: Change, petition: int, other: int, verdict: Verdict) -> None:
    """Store a decision on a pair in place of any earlier one, so that nobody is asked again."""
    if petition == other:
        raise UserError("likeness.itself")
    for first, second in ((petition, other), (other, petition)):
        if store.load_petition(tx.connection, first).repeat_of == second:
            store.amend(tx, first, repeat_of=None)
    if row := verdict_on(tx.connection, petition, other):
        tx.delete(verdicts, row.id)
    state = store.load_petition(tx.connection, petition).state
    tx.insert(verdicts, petition=petition, other=other, verdict=verdict, state=state)


def verdict_on(connection: Connection, petition: int, other: int) -> PairVerdict | None:
    query = select(verdicts).where(_about(petition), _about(other))
    return fetch_first(connection, PairVerdict, query)


def split(tx: Change, petition: int, texts: Sequence[str]) -> list[int]:
    """Replace a petition with one for each text, and return their ids. Each is classified anew."""
    row = store.load_petition(tx.connection, petition)
    if not is_free(row):
        raise UserError("likeness.cannot_split")
    if store.list_petitions(tx.connection, petitions.c.merged_into == petition):
        raise UserError("likeness.split_merged")
    if not 2 <= len(set(texts)) == len(texts) <= MOST_PARTS:
        raise UserError("likeness.two_parts")
    same = {name: getattr(row, name) for name in _INHERITED}
    store.move(tx, petition, State.SPLIT)
    return [store.add(tx, text=text, parent=petition, **same) for text in texts]


def may_rejoin(connection: Connection, parts: Sequence[Petition]) -> bool:
    ids = [part.id for part in parts]
    dependent = petitions.c.merged_into.in_(ids) | petitions.c.repeat_of.in_(ids)
    return (
        bool(parts) and all(map(is_free, parts)) and not store.list_petitions(connection, dependent)
    )


def rejoin(tx: Change, petition: int) -> None:
    """Undo a split, unless a part has been used. What the parts have goes to the original."""
    parts = store.list_petitions(tx.connection, petitions.c.parent == petition)
    if not may_rejoin(tx.connection, parts):
        raise UserError("likeness.cannot_rejoin")
    for part in parts:
        for verdict in tx.connection.scalars(select(verdicts.c.id).where(_about(part.id))).all():
            tx.delete(verdicts, verdict)
        hand_over(tx, part.id, petition)
        tx.delete(petitions, part.id)
    earlier = (revision.before or {} for revision in history(tx.connection, petitions, petition))
    states = [values["state"] for values in earlier if values.get("state") in UNSENT]
    store.move(tx, petition, State(states[-1]) if states else State.RECEIVED)


def _about(petition: int) -> ColumnElement[bool]:
    return or_(verdicts.c.petition == petition, verdicts.c.other == petition)


def earlier_ones(connection: Connection, row: Petition) -> list[Petition]:
    """Return the chain of petitions that this one repeats, the oldest first."""
    chain: dict[int, Petition] = {}
    while row.repeat_of and row.repeat_of not in chain:
        row = store.load_petition(connection, row.repeat_of)
        chain[row.id] = row
    return list(reversed(chain.values()))


def _merged_into(connection: Connection, petition: int) -> list[int]:
    merged = select(verdicts.c.petition).filter_by(other=petition, verdict=Verdict.MERGED)
    direct = connection.scalars(merged).all()
    return [*direct, *(further for entry in direct for further in _merged_into(connection, entry))]
