"""A commune's province and a province's communes, as the list of bodies names them."""

from __future__ import annotations

import re
from enum import StrEnum, auto
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from sqlalchemy import select

from hub.clock import localtime
from office.exchange.organs.directory import Directory, search_text
from office.exchange.organs.tables import organs
from office.exchange.tables import listed
from office.kit.derived_columns import derived_values, empty_text_values, text_key

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row

    from office.exchange.ends.port import Agency
    from office.kit.changes import Change

ALL_COMMUNES = "HĐND các xã, phường, đặc khu"  # a line of "Nơi nhận"
LONGEST_ADDRESS = 300
_PROVINCE = re.compile(" hdnd (tinh|thanh pho) ")
_COMMUNE = re.compile(" hdnd (xa|phuong|dac khu) ")
_COUNCIL = re.compile("^(hội đồng nhân dân|hđnd) ", re.IGNORECASE)
_GROUP_LINES = "; ".join(
    f"{prefix}{line}"
    for prefix in ("", "Thường trực ")
    for line in (ALL_COMMUNES, "HĐND các xã, phường")
)


class Relation(StrEnum):
    SUPERIOR = auto()
    COMMUNE = auto()


def relation_of(agency: Agency, own: Agency | None) -> str:
    """Say what a listed body is to us. An axis also lists offices and committees below a body."""
    if own and _is_above(agency, own):
        return Relation.SUPERIOR
    return Relation.COMMUNE if own and _is_above(own, agency) else ""


def _is_above(province: Agency, commune: Agency) -> bool:
    return bool(
        commune.pcode.strip().upper() == province.code.strip().upper()
        and _PROVINCE.match(search_text(province.name))
        and _COMMUNE.match(search_text(commune.name))
    )


def web_address(raw: str) -> str:
    """Return an address that is safe as a link, or nothing."""
    if len(raw) > LONGEST_ADDRESS or not raw.isprintable() or re.search(r"[ \\]", raw):
        return ""
    try:
        parts = urlsplit(raw)
    except ValueError:
        return ""
    is_web = parts.scheme in ("http", "https") and parts.hostname and "@" not in parts.netloc
    return raw if is_web else ""


def territory_of(name: str) -> str:
    """Return `xã Tân Phú` for its council's name."""
    return _COUNCIL.sub("", name)


def superior_of(connection: Connection) -> Row[Any] | None:
    return connection.execute(select(listed).filter_by(relation=Relation.SUPERIOR)).first()


def communes_of(connection: Connection) -> list[Row[Any]]:
    """Return them by name, whether each is a commune, a ward or a special zone."""
    rows = connection.execute(select(listed).filter_by(relation=Relation.COMMUNE))
    return sorted(rows, key=lambda row: text_key(_bare_name(row.name)))


def _bare_name(name: str) -> str:
    return re.sub("(?i)^(xã|phường|đặc khu) ", "", territory_of(name))


def is_listed_as(connection: Connection, relation: Relation, code: str = "") -> bool:
    """Say that this body has the relation, or without a code that any has."""
    query = select(listed.c.code).filter_by(relation=relation).limit(1)
    return connection.scalar(query.filter_by(code=code) if code else query) is not None


def add_to_directory(tx: Change) -> None:
    """Enter the superior and the communes, so that papers reach them by name or all at once."""
    directory = Directory(tx.connection, localtime(tx.now).date())
    related = select(listed).where(listed.c.relation.in_(list(Relation))).order_by(listed.c.code)
    for body in tx.connection.execute(related).all():
        if not directory.name_of(body.code):
            row = empty_text_values(organs) | {"name": body.name, "code": body.code}
            row |= {"first_day": None}
            tx.insert(organs, **row | derived_values(organs, row))
    communes = select(listed.c.code).filter_by(relation=Relation.COMMUNE)
    ungrouped = select(organs).where(
        organs.c.code.in_(communes), ~organs.c.also.contains(ALL_COMMUNES)
    )
    for organ in tx.connection.execute(ungrouped).mappings().all():
        also = "; ".join(filter(None, (organ["also"], _GROUP_LINES)))
        tx.update(organs, organ["id"], also=also, **derived_values(organs, {**organ, "also": also}))
