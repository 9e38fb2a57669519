"""Finds the numbers that resolutions had before they were corrected or issued again.

A name is a resolution's number and year.
"""

from typing import Any

from sqlalchemy import Connection, Select, Text, cast, select

from office.decisions.record.life.rules import entered_key
from office.decisions.record.life.tables import entered
from office.decisions.record.resolutions.articles import KEY
from office.decisions.record.resolutions.effect import Effects, IssuedResolution, Name
from office.decisions.record.resolutions.register import TYPED
from office.decisions.record.resolutions.tables import resolutions
from office.kit.council.cached_sql import cached_sql
from office.kit.database.rows import decode
from office.kit.database.tables import changed_rows
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import outgoing


@cached_sql
def _annulled() -> Select[*tuple[Any, ...]]:
    """Select the number and day of each annulled edition of a session's resolution."""
    return (
        select(resolutions.c.id, *outgoing.c["notation", "day"])
        .join_from(resolutions, outgoing, outgoing.c.subject == "resolution:" + KEY)
        .where(outgoing.c.state == State.ANNULLED, outgoing.c.day.is_not(None))
    )


@cached_sql
def _corrected() -> Select[str]:
    """Select the earlier states of typed resolutions from the change log."""
    corrected = select(changed_rows.c.before).filter_by(table_name=entered.name)
    typed = select(cast(entered.c.id, Text)).where(TYPED)
    corrected = corrected.where(changed_rows.c.row_id.in_(typed))
    return corrected.where(changed_rows.c.before.is_not(None))


def former_names(connection: Connection) -> dict[Name, str]:
    """Return resolutions' keys by names that they once had. This is cheap, and mostly empty."""
    names = {(row.notation, row.day.year): str(row.id) for row in connection.execute(_annulled())}
    for line in connection.scalars(_corrected()):
        before = decode(entered, line)
        if before["day"]:
            names[before["notation"], before["day"].year] = entered_key(before["id"])
    return names


def renumbered(effects: Effects, former: dict[Name, str]) -> dict[Name, IssuedResolution]:
    """Return the issued resolutions by their former names, except names in use again."""
    return {
        name: resolution
        for name, key in former.items()
        if name not in effects.named
        and (resolution := effects.known.get(key))
        and resolution.state == State.ISSUED
    }
