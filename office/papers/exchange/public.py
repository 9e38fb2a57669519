"""What the portal may read of the exchange: the addresses of the communes' portals."""

from typing import NamedTuple

from sqlalchemy import Connection, select

from office.kit.council.profile import module_on
from office.kit.text import capfirst
from office.papers.exchange.levels import Relation, communes_of, territory_of
from office.papers.exchange.tables import listed

_ANY_PORTAL = (
    select(listed.c.code).filter_by(relation=Relation.COMMUNE).where(listed.c.portal != "").limit(1)
)


class CommunePortal(NamedTuple):
    name: str  # Xã Tân Phú
    url: str  # empty if it is not known


def has_commune_portals(connection: Connection) -> bool:
    return module_on("exchange") and connection.scalar(_ANY_PORTAL) is not None


def commune_portals(connection: Connection) -> list[CommunePortal]:
    communes = communes_of(connection) if has_commune_portals(connection) else []
    return [
        CommunePortal(capfirst(territory_of(commune.name)), commune.portal) for commune in communes
    ]
