"""The names of the provinces, and of the council's own bodies and places."""

from sqlalchemy import Connection, select, union

from db.reader import current_read_connection, read_once
from office.council.maps.tables import villages
from office.council.places.tables import communes
from office.kit.council.profile import current_profile
from office.kit.rights.tables import unit
from office.text.privacy.vocabulary import Phrase, phrases, spelled

_NAMES = union(*map(select, (unit.c.name, communes.c.name, communes.c.district, villages.c.name)))


def proper_names() -> frozenset[Phrase]:
    """Return the names with and without accents. Outside a page or job, only the provinces."""
    if (reader := current_read_connection()) is None:
        return phrases("provinces")
    return read_once(reader, _read_names, unit, communes, villages)


def _read_names(connection: Connection) -> frozenset[Phrase]:
    """Load the names of provinces, bodies and places.

    Names of one word are left out: nobody writes the hamlet `Đông` without `thôn`.
    """
    names = [*connection.scalars(_NAMES), current_profile().short_name]
    return phrases("provinces") | spelled(name for name in names if " " in name)
