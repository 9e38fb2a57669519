"""Read and save the council's profile."""

from contextlib import suppress
from typing import TYPE_CHECKING
from weakref import WeakKeyDictionary

from sqlalchemy import Connection, Engine, select
from sqlalchemy.exc import SQLAlchemyError

from db.reader import read_connection
from office.kit.council.profile import NO_PROFILE, CouncilLevel, Profile
from office.kit.council.tables import looks

if TYPE_CHECKING:
    from office.kit.changes import Change

_PROFILE = select(*(looks.c[name] for name in Profile.__struct_fields__))
_last_read: WeakKeyDictionary[Engine, Profile] = WeakKeyDictionary()


def read_profile(connection: Connection) -> Profile:
    """Return the stored profile. Pages and jobs have `current_profile` instead."""
    row = connection.execute(_PROFILE).first()
    if row is None:
        return NO_PROFILE
    return Profile(
        level=CouncilLevel(row.level) if row.level else None,
        name=row.name,
        place=row.place or "",
        venue=row.venue or "",
        small=row.small,
        modules_off=frozenset((row.modules_off or "").split()),
        modules_chosen=bool(row.modules_chosen),
    )


def load_profile(engine: Engine) -> Profile:
    """Return the stored profile or, if the database fails, the last one that was read.

    A sitting in the hall must be able to go on without the office's database.
    """
    with suppress(SQLAlchemyError):
        _last_read[engine] = read_profile(read_connection(engine))
    return last_profile(engine)


def last_profile(engine: Engine) -> Profile:
    """Return the profile that this process loaded last, without a query."""
    return _last_read.get(engine, NO_PROFILE)


def save(tx: Change, **values: object) -> int:
    """Write columns of the profile table's only row, creating it if need be. Return its id."""
    if row := tx.connection.scalar(select(looks.c.id)):
        tx.update(looks, row, **values)
        return int(row)
    required = (column for column in looks.c if not (column.nullable or column.primary_key))
    blank = {column.name: column.type.python_type() for column in required}
    return int(tx.insert(looks, **blank | values))
