"""Stores the relations that were read from an act's text, for a clerk to decide."""

from collections.abc import Collection, Iterator
from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import Connection, case, select

from office.decisions.library.acts import cited_reference
from office.decisions.library.reading.relations import ProposedRelation
from office.decisions.record.life.rules import (
    OWN_DATES,
    SUSPENDS,
    LinkState,
    encode_origins,
    encode_places,
)
from office.decisions.record.life.tables import link_passages, links
from office.kit.changes import Change, history

if TYPE_CHECKING:
    from office.decisions.library.reading.acts import ParsedAct

_WAS_READ = links.c.id.in_(select(link_passages.c.id))


class _StoredRelation(NamedTuple):
    """A relation as it is, or as it was before a clerk corrected it."""

    kind: str
    notation: str
    title: str
    part: str
    places: str
    is_overruled: bool  # a clerk has typed, corrected or rejected it

    def settles(self, relation: ProposedRelation) -> bool:
        """Return whether this stored relation makes a new proposal unnecessary."""
        cited = relation.citation
        is_same_act = self.notation == cited.number and (cited.number or self.title == cited.name)
        if not is_same_act or self.kind != relation.kind:
            return False
        if self.is_overruled or not self.part:
            return True
        has_places = set(encode_places(relation.places).split()) <= set(self.places.split())
        return has_places and self.part == relation.part


def propose_relations(tx: Change, key: str, parsed: ParsedAct) -> None:
    """Store the relations that were read from an act as proposals.

    Skip one if a clerk has typed a relation of the same kind to the same act, or if one to the same
    part of that act has already been read.
    """
    query = select(*links.c["kind", "notation", "year"], case((_WAS_READ, links.c.part)))
    known = {tuple(row) for row in tx.connection.execute(query.where(links.c.resolution == key))}
    for relation in parsed.relations:
        to = cited_reference(relation.citation)
        names = {(relation.kind, to.notation, to.year, part) for part in (None, relation.part)}
        if not known & names:
            _insert(tx, key, relation)


def propose_missed(tx: Change, key: str, parsed: ParsedAct) -> None:
    """Propose what an earlier reader missed in the same text, unless a clerk has overruled it."""
    stored = list(_load_stored(tx.connection, key))
    for relation in parsed.relations:
        if not any(known.settles(relation) for known in stored):
            _insert(tx, key, relation)


def withdraw_unsaid(tx: Change, key: str, parsed: ParsedAct) -> None:
    """Delete the relations that were read from words which the act's present text lacks."""
    said = {relation.passage.replace("\0", "") for relation in parsed.relations}
    query = select(links.c.id, link_passages.c.text).where(links.c.id == link_passages.c.id)
    query = query.where(links.c.resolution == key, ~links.c.kind.in_(OWN_DATES))
    for id, passage in tx.connection.execute(query).all():
        if passage not in said:
            tx.connection.execute(link_passages.delete().filter_by(id=id))
            tx.delete(links, id)


def add_last_days(tx: Change, key: str, parsed: ParsedAct) -> None:
    """Give a suspension the end that an earlier reader missed, unless a clerk has corrected it."""
    for relation in parsed.relations:
        if relation.kind != SUSPENDS or not relation.until:
            continue
        same = {
            "kind": SUSPENDS,
            "notation": relation.citation.number,
            "part": relation.part,
            "day": relation.day,
        }
        query = select(links.c.id).filter_by(resolution=key, until=None, **same)
        for id in tx.connection.scalars(query).all():
            if _is_as_read(tx.connection, id):
                tx.update(links, id, until=relation.until)


def reopen_relations(tx: Change, key: str, acts: Collection[str]) -> None:
    """Turn an act's confirmed relations to `acts` back into proposals.

    This is for when their sentence turns out to be unclear. `acts` are numbers, or names of laws. A
    relation that a clerk has typed or corrected stays confirmed.
    """
    query = select(*links.c["id", "notation", "title"]).filter_by(resolution=key)
    query = query.where(links.c.state == LinkState.CONFIRMED, ~links.c.kind.in_(OWN_DATES))
    for id, number, name in tx.connection.execute(query).all():
        if (number or name) in acts and _is_as_read(tx.connection, id):
            tx.update(links, id, state=LinkState.PROPOSED)


def _is_as_read(connection: Connection, id: int) -> bool:
    if not connection.scalar(select(_WAS_READ).select_from(links).where(links.c.id == id)):
        return False
    edits = ((edit.before, edit.after) for edit in history(connection, links, id))
    return not any(
        after[name] != before.get(name)
        for before, after in edits
        if before and after
        for name in after.keys() - {"state", "target", "origins"}
    )


def _load_stored(connection: Connection, key: str) -> Iterator[_StoredRelation]:
    """Yield each of an act's relations twice: as it was first stored, and as it is now."""
    columns = _StoredRelation._fields[:-1]
    query = select(*links.c["id", "state"], _WAS_READ, *links.c[columns]).filter_by(resolution=key)
    for id, state, was_read, *values in connection.execute(
        query.where(~links.c.kind.in_(OWN_DATES))
    ).all():
        first = next((edit.after for edit in history(connection, links, id) if edit.after), {})
        read = [first.get(name, value) for name, value in zip(columns, values, strict=True)]
        is_overruled = state == LinkState.REJECTED or not was_read or read != values
        yield from (_StoredRelation._make([*version, is_overruled]) for version in (read, values))


def _insert(tx: Change, key: str, relation: ProposedRelation) -> None:
    to = cited_reference(relation.citation)
    id = tx.insert(
        links,
        resolution=key,
        kind=relation.kind,
        notation=to.notation,
        year=to.year,
        issuer=to.issuer,
        issued_on=to.day,
        title=to.title,
        part=relation.part,
        places=encode_places(relation.places),
        origins=encode_origins(relation.origins),
        day=relation.day,
        until=relation.until,
        state=LinkState.PROPOSED,
    )
    passage = {"id": id, "text": relation.passage.replace("\0", "")}
    tx.connection.execute(link_passages.insert(), passage)
