"""End the posts and mandates again that a newer office has ended. No successor is appointed."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import date
from typing import Any

from sqlalchemy import Row, Table, select
from sqlalchemy.exc import IntegrityError

from hub.auth.restores import Finding, Later
from hub.clock import localtime
from office.administration.admin.backups.repeating.offices import Offices
from office.council.roster.tables import details
from office.kit.rights.tables import absences, deputy, mandates, post, suspension, unit

# The columns that say who holds what. The first names the finding. Deputies refer to posts.
_HELD: dict[Table, tuple[str, ...]] = {
    absences: ("deputy", "person"),
    deputy: ("person", "post"),
    post: ("person", "unit", "rank"),
    mandates: ("person", "term"),
    unit: ("name", "kind"),
}


def repeat_endings(offices: Offices) -> Iterator[Finding]:
    """Shorten or delete each row that gives a right for longer than in the newer office."""
    today = localtime(offices.now).date()
    for table, names in _HELD.items():
        theirs = {row.id: row for row in offices.theirs(*table.c)}
        alike = defaultdict(list)
        for row in theirs.values():
            alike[_held(row, names)].append(row)
        knows, changed = offices.knows(table), offices.changed_there(table)
        for ours in offices.ours(*table.c):
            goes_on = any(_covers(row, ours, today) for row in alike[_held(ours, names)])
            if goes_on or not (ours.id in changed or offices.continued):
                continue
            later = theirs.get(ours.id)
            if table is unit and (later is None or _end(later) >= _end(ours)):
                continue  # renamed, or deleted after its posts
            is_repeated = knows(ours.id) and _take_back(offices, table, ours, later)
            yield Finding(Later.POST, getattr(ours, names[0]), is_repeated)


def _held(row: Row[Any], names: tuple[str, ...]) -> tuple[object, ...]:
    return tuple(getattr(row, name) for name in names)


def _start(row: Row[Any]) -> date:
    return row.first_day or date.min


def _end(row: Row[Any]) -> date:
    return row.last_day or date.max


def _covers(theirs: Row[Any], ours: Row[Any], today: date) -> bool:
    """Return whether a row lasts for all the days that another has left."""
    return _start(theirs) <= max(_start(ours), today) and _end(theirs) >= _end(ours)


def _take_back(offices: Offices, table: Table, ours: Row[Any], later: Row[Any] | None) -> bool:
    """Give a row no more than it has later. Return False if something still depends on it."""
    try:
        with offices.change() as tx:
            if later is not None and (values := _lesser(table, ours, later)) is not None:
                tx.update(table, ours.id, **values)
                return True
            own = select(details.c.id).filter_by(mandate=ours.id)
            for detail in tx.connection.scalars(own).all() if table is mandates else ():
                tx.delete(details, detail)
            tx.delete(table, ours.id)
    except IntegrityError:
        return False
    return True


def _lesser(table: Table, ours: Row[Any], later: Row[Any]) -> dict[str, object] | None:
    """Return the values that leave what both rows give, or None if that is nothing."""
    holder = () if table is unit else _HELD[table][:2]
    first, last = max(ours, later, key=_start), min(ours, later, key=_end)
    if _held(ours, holder) != _held(later, holder) or _start(first) > _end(last):
        return None
    values: dict[str, object] = {"first_day": first.first_day, "last_day": last.last_day}
    if table is mandates:
        values["reason"] = last.reason
    if table is post and (ours.rank, later.rank) == ("head", "member"):
        values |= {"rank": later.rank, "title": later.title}
    return values


def _same_delegates(offices: Offices) -> dict[int, str]:
    columns, knows = mandates.c["id", "person"], offices.knows(mandates)
    both = set(offices.ours(*columns)) & set(offices.theirs(*columns))
    return {row.id: row.person for row in both if knows(row.id)}


def repeat_suspensions(offices: Offices) -> Iterator[Finding]:
    same, changed = set(_same_delegates(offices).values()), offices.changed_there(suspension)
    known = {(row.person, row.first_day) for row in offices.ours(*suspension.c)}
    for row in offices.theirs(*suspension.c):
        if row.id not in changed or (row.person, row.first_day) in known:
            continue
        if row.person in same:
            with offices.change() as tx:
                tx.insert(suspension, **{k: v for k, v in row._asdict().items() if k != "id"})
        yield Finding(Later.SUSPENSION, row.person, row.person in same)


def repeat_secretaries(offices: Offices) -> Iterator[Finding]:
    """Take the secretary's role again from the delegates who have lost it."""
    of_role = details.c.field == "secretary"
    ours, theirs = (
        {row.mandate: row for row in sorted(rows, key=lambda row: row.first_day)}
        for rows in (
            offices.ours(*details.c, where=of_role),
            offices.theirs(*details.c, where=of_role),
        )
    )
    same, knows = _same_delegates(offices), offices.knows(details)
    for mandate, held in ours.items():
        later = theirs.get(mandate)
        if not held.value or (later and later.value) or mandate not in same or not knows(held.id):
            continue
        day = max(held.first_day, (later or held).first_day)
        with offices.change() as tx:
            key = {"mandate": mandate, "field": "secretary", "first_day": day}
            tx.update_or_insert(details, key, value="")
        yield Finding(Later.POST, same[mandate])
