"""Move mandates, posts and suspensions from one person to another."""

from datetime import date

from sqlalchemy import RowMapping, Table, select

from hub.errors import UserError
from office.council.roster.operations import ONE_DAY
from office.council.roster.queries import list_mandates
from office.council.roster.tables import MandateDetail, details, mandates
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.rights.tables import BODY_KINDS, post, suspension, unit


def split(tx: Change, earlier: str, later: str, day: date) -> None:
    """Give `later` the mandates, posts and suspensions that `earlier` has from a day on.

    A post outside the council that began before that day stays with `earlier`.
    """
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
    """Move a mandate's details from a day on to its continuation.

    Older ones that still apply are copied, except the date of birth.
    """
    query = select(details).filter_by(mandate=old).order_by(details.c.first_day)
    dated = fetch_all(tx.connection, MandateDetail, query)
    current = {detail.field: detail for detail in dated if detail.first_day <= day}
    for detail in dated:
        if detail.first_day >= day:
            tx.update(details, detail.id, mandate=new)
        elif detail is current[detail.field] and detail.field != "born":
            tx.insert(details, mandate=new, field=detail.field, value=detail.value, first_day=day)


def merge(tx: Change, earlier: str, later: str) -> None:
    """Give `earlier` all that `later` has. A mandate that was cut in two is one again."""
    kept = list_mandates(tx.connection, mandates.c.person == earlier)
    for mandate in list_mandates(tx.connection, mandates.c.person == later):
        last = mandate.last_day or date.max
        if any(
            other.first_day <= last and mandate.first_day <= (other.last_day or date.max)
            for other in kept
        ):
            raise UserError("parting.both_serve")
        end = mandate.term, mandate.first_day - ONE_DAY
        first_half = next((other for other in kept if (other.term, other.last_day) == end), None)
        if first_half is None:
            tx.update(mandates, mandate.id, person=earlier)
            continue
        for id in tx.connection.scalars(select(details.c.id).filter_by(mandate=mandate.id)).all():
            tx.update(details, id, mandate=first_half.id)
        tx.delete(mandates, mandate.id)
        tx.update(mandates, first_half.id, last_day=mandate.last_day, reason=mandate.reason)
    for table in (post, suspension):
        for id in tx.connection.scalars(select(table.c.id).filter_by(person=later)).all():
            tx.update(table, id, person=earlier)
