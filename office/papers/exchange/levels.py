"""A commune's province and a province's communes, as the list of bodies names them."""

import re
from enum import StrEnum, auto
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from sqlalchemy import Connection, select

from hub.clock import localtime
from office.kit.changes import Change
from office.kit.database.records import fetch_all, fetch_first
from office.kit.derived_columns import derived_values, empty_text_values, text_key
from office.papers.exchange.organs.directory import Directory, search_text
from office.papers.exchange.organs.tables import DirectoryEntry, organs
from office.papers.exchange.tables import ListedBody, listed

if TYPE_CHECKING:
    from office.papers.exchange.ends.port import Agency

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
    """Return whether a listed body is our province or one of our communes, or else "".

    Names are checked too, because an axis also lists offices and committees below a body.
    """
    if own and _is_above(agency, own):
        return Relation.SUPERIOR
    return Relation.COMMUNE if own and _is_above(own, agency) else ""


def _is_above(province: Agency, commune: Agency) -> bool:
    """Return whether the first is a province's council, and the second a commune's below it."""
    return bool(
        commune.pcode.strip().upper() == province.code.strip().upper()
        and _PROVINCE.match(search_text(province.name))
        and _COMMUNE.match(search_text(commune.name))
    )


def web_address(raw: str) -> str:
    """Return an address if it is safe to use as a link, or else ""."""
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


def superior_of(connection: Connection) -> ListedBody | None:
    return fetch_first(connection, ListedBody, select(listed).filter_by(relation=Relation.SUPERIOR))


def communes_of(connection: Connection) -> list[ListedBody]:
    """Return the province's communes, sorted by name without "xã", "phường" or "đặc khu"."""
    communes = fetch_all(
        connection, ListedBody, select(listed).filter_by(relation=Relation.COMMUNE)
    )
    return sorted(communes, key=lambda commune: text_key(_bare_name(commune.name)))


def _bare_name(name: str) -> str:
    return re.sub("(?i)^(xã|phường|đặc khu) ", "", territory_of(name))


def is_listed_as(connection: Connection, relation: Relation, code: str = "") -> bool:
    """Return whether the body with this code has the relation, or without a code, any body."""
    query = select(listed.c.code).filter_by(relation=relation).limit(1)
    return connection.scalar(query.filter_by(code=code) if code else query) is not None


def add_to_directory(tx: Change) -> None:
    """Add the province and the communes to the directory.

    Papers can then reach each by name, and all communes by one line.
    """
    directory = Directory(tx.connection, localtime(tx.now).date())
    related = select(listed).where(listed.c.relation.in_(list(Relation))).order_by(listed.c.code)
    for body in fetch_all(tx.connection, ListedBody, related):
        if not directory.name_of(body.code):
            row = empty_text_values(organs) | {"name": body.name, "code": body.code}
            row |= {"first_day": None}
            tx.insert(organs, **row | derived_values(organs, row))
    communes = select(listed.c.code).filter_by(relation=Relation.COMMUNE)
    ungrouped = select(organs).where(
        organs.c.code.in_(communes), ~organs.c.also.contains(ALL_COMMUNES)
    )
    for organ in fetch_all(tx.connection, DirectoryEntry, ungrouped):
        also = "; ".join(filter(None, (organ.also, _GROUP_LINES)))
        tx.update(
            organs, organ.id, also=also, **derived_values(organs, {**organ.as_dict(), "also": also})
        )
