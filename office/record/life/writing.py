"""Enters resolutions, their stages and their relations."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.meeting.base import Refused
from office.record.life.rules import entered_key
from office.record.life.tables import entered, links, stages

if TYPE_CHECKING:
    from collections.abc import Mapping

    from office.kit.changes import Change
    from office.record.life.reading import Life
    from office.record.resolutions.effect import Effects, Name

MOST_LINKS = 200


def keep(c: Change, effects: Effects, life: Life | None, typed: Mapping[str, Any]) -> str:
    """Return its key. A proposal that gets the number of a recorded one becomes a part of it."""
    same = effects.named.get((typed["notation"], typed["day"].year)) if typed["day"] else None
    if same and life and same.kept:
        _hand_over(c, life, same.key)
        return same.key
    if same and not (life and life.key == same.key):
        raise Refused("life.known_already", number=same.notation)
    if life is None:
        return entered_key(int(c.insert(entered, **typed)))
    c.update(entered, life.id, **typed)
    return life.key


def _hand_over(c: Change, life: Life, key: str) -> None:
    """What the other has already stays as it is there."""
    for table, names in ((stages, ("stage",)), (links, ("notation", "year", "kind"))):
        rows = select(table.c.id, *table.c[names])
        there = {one[1:] for one in c.connection.execute(rows.filter_by(resolution=key))}
        for one in c.connection.execute(rows.filter_by(resolution=life.key)).all():
            if one[1:] not in there:
                c.update(table, one.id, resolution=key)
    remove(c, life)


def remove(c: Change, life: Life) -> None:
    for table in (stages, links):
        for id in c.connection.scalars(select(table.c.id).filter_by(resolution=life.key)).all():
            c.delete(table, id)
    c.delete(entered, life.id)


def mark(c: Change, key: str, stage: str, day: date, paper: str) -> None:
    own = {"resolution": key, "stage": stage}
    if known := c.connection.scalar(select(stages.c.id).filter_by(**own)):
        c.update(stages, known, day=day, paper=paper)
    else:
        c.insert(stages, **own, day=day, paper=paper)


def relate(c: Change, effects: Effects, life: Life, kind: str, to: Name, day: date | None) -> None:
    own, other = effects.made_by(life.key), effects.named.get(to)
    if life.issued and life.issued.name == to:
        raise Refused("resolutions.relates_to_itself")
    if life.issued and (other.day if other else date(to[1], 1, 1)) > life.issued.day:
        raise Refused("life.other_is_later", number=to[0])
    if any((one.kind, one.name) == (kind, to) for one in own):
        raise Refused("life.related_already")
    if len(own) >= MOST_LINKS:
        raise Refused("resolutions.too_many", most=MOST_LINKS)
    c.insert(links, resolution=life.key, kind=kind, notation=to[0], year=to[1], day=day)
