"""Move mandates, posts and suspensions from one person to another."""

from datetime import date

from sqlalchemy import RowMapping, Table, select

from hub.errors import UserError
from office.kit.changes import Change
from office.kit.rights.tables import BODY_KINDS, post, suspension, unit
from office.roster.operations import ONE_DAY
from office.roster.tables import details, mandates


def split(tx: Change, earlier: str, later: str, day: date) -> None:
    """Give `later` what `earlier` has from a day on. An older post outside the council stays."""
    bodies = set(tx.connection.scalars(select(unit.c.id).where(unit.c.kind.in_(BODY_KINDS))))
    for table in (mandates, post, suspension):
        lasting = table.c.last_day.is_(None) | (table.c.last_day >= day)
        query = select(table).where(table.c.person == earlier, lasting)
        for row in tx.connection.execute(query).mappings().all():
            if row["first_day"] >= day:
                tx.update(table, row["id"], person=later)
            elif table is mandates:
                _split_details(tx, row["id"], _cut(tx, table, row, later, day), day)
            elif table is post and row["unit"] in bodies:
                _cut(tx, table, row, later, day)


def _cut(tx: Change, table: Table, row: RowMapping, later: str, day: date) -> int:
    """End a row before a day, and return the id of its continuation for `later`."""
    values = {key: value for key, value in row.items() if key != "id"}
    tx.update(table, row["id"], last_day=day - ONE_DAY)
    return int(tx.insert(table, **values | {"person": later, "first_day": day}))


def _split_details(tx: Change, old: int, new: int, day: date) -> None:
    """Move the details from a day on. Of older ones, those of the seat are copied."""
    rows = tx.connection.execute(
        select(details).filter_by(mandate=old).order_by(details.c.first_day)
    ).all()
    current = {row.field: row for row in rows if row.first_day <= day}
    for row in rows:
        if row.first_day >= day:
            tx.update(details, row.id, mandate=new)
        elif row is current[row.field] and row.field != "born":
            tx.insert(details, mandate=new, field=row.field, value=row.value, first_day=day)


def merge(tx: Change, earlier: str, later: str) -> None:
    """Give `earlier` all that `later` has. A mandate that was cut in two is one again."""
    own = tx.connection.execute(select(mandates).filter_by(person=earlier)).all()
    for row in tx.connection.execute(select(mandates).filter_by(person=later)).all():
        last = row.last_day or date.max
        if any(it.first_day <= last and row.first_day <= (it.last_day or date.max) for it in own):
            raise UserError("parting.both_serve")
        end = row.term, row.first_day - ONE_DAY
        first_half = next((it for it in own if (it.term, it.last_day) == end), None)
        if first_half is None:
            tx.update(mandates, row.id, person=earlier)
            continue
        for id in tx.connection.scalars(select(details.c.id).filter_by(mandate=row.id)).all():
            tx.update(details, id, mandate=first_half.id)
        tx.delete(mandates, row.id)
        tx.update(mandates, first_half.id, last_day=row.last_day, reason=row.reason)
    for table in (post, suspension):
        for id in tx.connection.scalars(select(table.c.id).filter_by(person=later)).all():
            tx.update(table, id, person=earlier)
