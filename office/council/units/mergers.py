"""Merges a unit, such as a department, into its heir: the unit that takes over its work.

It is all one change. Each slice (a module of the office) moves its own work in its hook `merged`.
"""

import json
from collections import Counter
from datetime import date, timedelta

from sqlalchemy import Connection, func, select

from hub.clock import localtime
from office.council.units.appointments import NewPost, appoint, drop_void_notices
from office.council.units.tables import Merger, mergers
from office.kit.changes import Change, history
from office.kit.database.records import fetch_all, get_or_404
from office.kit.notices import notify
from office.kit.notices.withdrawal import delete_unread
from office.kit.registry import implementations_of
from office.kit.rights.actors import people_in_units, post_is_held
from office.kit.rights.tables import OUTSIDE_KINDS, HeldPost, Unit, post, unit
from office.kit.unit_merge import UNIT_MERGED

MERGED = "units.notice_merged"


class NamedMerger(Merger, frozen=True):
    old_name: str
    heir_name: str


def mergers_of(connection: Connection, id: int | None) -> list[NamedMerger]:
    old, heir = unit.alias(), unit.alias()
    query = select(mergers, old.c.name.label("old_name"), heir.c.name.label("heir_name"))
    query = query.join(old, old.c.id == mergers.c.unit).join(heir, heir.c.id == mergers.c.heir)
    took_part = (mergers.c.unit == id) | (mergers.c.heir == id)
    return fetch_all(connection, NamedMerger, query.where(took_part).order_by(mergers.c.id))


def merger_of(connection: Connection, id: int | None) -> NamedMerger | None:
    return next((merger for merger in mergers_of(connection, id) if merger.unit == id), None)


def heirs_for(connection: Connection, id: int, kind: str, today: date) -> dict[str, str]:
    """Return the names, by id, of the units of a like kind that exist today and can inherit.

    No body outside the council inherits a committee.
    """
    query = select(unit.c.id, unit.c.name).where(
        unit.c.kind.in_(OUTSIDE_KINDS if kind in OUTSIDE_KINDS else [kind]),
        unit.c.id != id,
        unit.c.id.not_in(select(mergers.c.unit)),
        func.coalesce(unit.c.first_day, today) <= today,
        func.coalesce(unit.c.last_day, today) >= today,
    )
    return {str(row.id): row.name for row in connection.execute(query.order_by(unit.c.name_order))}


def earliest_day(connection: Connection, id: int, heir: int, today: date) -> date:
    """Return the first day on which a unit can have been merged into an heir.

    The heir must exist by then, and the unit still did when it gave a post or took another over.
    """
    queries = (
        select(unit.c.first_day).filter_by(id=heir),
        select(func.max(post.c.first_day)).where(post.c.unit == id, post.c.first_day <= today),
        select(func.max(mergers.c.day)).where(mergers.c.heir == id),
    )
    return max(connection.scalar(query) or date.min for query in queries)


def merge(tx: Change, id: int, into: int, day: date, *, with_people: bool) -> None:
    """Merge unit `id` into unit `into`, ending it on the day before `day`.

    With `with_people`, its people get posts in the heir. The caller checks that the heir is allowed
    and that `day` is not in the future.
    """
    old, heir = (get_or_404(tx.connection, Unit, each) for each in (id, into))
    eve = min(day - timedelta(days=1), old.last_day or day)
    moved = Counter({"units.moved_people": _carry_over(tx, old, into) if with_people else 0})
    tx.update(unit, id, last_day=eve)
    for hand_over in implementations_of(UNIT_MERGED):
        moved.update(hand_over(tx, old, heir))
    tx.insert(mergers, unit=id, heir=into, day=day, moved=json.dumps(+moved))
    _notify_successor(tx, MERGED, old.name, into)


def undo(tx: Change, merger: NamedMerger) -> None:
    """Undo a merger. The heir's people lose their unread notices of it and of its work."""
    told = MERGED, {"old": merger.old_name}
    people = people_in_units(tx.connection, unit.c.id == merger.heir, tx.now)
    merged = history(tx.connection, mergers, merger.id)[-1]
    tx.undo(merged.change)
    for person in people:
        delete_unread(tx.connection, person, lambda notice: (notice.key, notice.facts) == told)
        drop_void_notices(tx, person, merged.at)
    _notify_successor(tx, "units.notice_unmerged", merger.old_name, merger.heir)


def _notify_successor(tx: Change, key: str, old: str, heir: int) -> None:
    for person in people_in_units(tx.connection, unit.c.id == heir, tx.now):
        notify(tx.connection, person, key, tx.now, link="/office", old=old)


def _carry_over(tx: Change, old: Unit, heir: int) -> int:
    """Give the old unit's people a member's post in the heir, and return how many they are.

    Who leads the heir is another decision.
    """
    today = localtime(tx.now).date()
    last = min(today, old.last_day or today)
    already_there = people_in_units(tx.connection, unit.c.id == heir, tx.now, include_closed=True)
    query = select(post).join(unit).where(unit.c.id == old.id, post_is_held(last))
    lasting = func.coalesce(post.c.last_day, today) >= today
    staying = query.where(post.c.person.not_in(already_there), lasting)
    posts = {entry.person: entry for entry in fetch_all(tx.connection, HeldPost, staying)}
    for held in posts.values():
        appoint(tx, NewPost(heir, held.person, held.title, "member", today, held.last_day))
    return len(posts)
