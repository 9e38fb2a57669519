"""Loads the packages in the inbox, their files, and the state of the link to the axis."""

from sqlalchemy import ColumnElement, Connection, select

from office.kit.database.records import fetch_all, fetch_first
from office.papers.exchange.tables import (
    Enclosure,
    InboxMessage,
    LinkState,
    enclosures,
    inbox,
    link,
)


def find_incoming(connection: Connection, **columns: object) -> InboxMessage | None:
    return fetch_first(connection, InboxMessage, select(inbox).filter_by(**columns))


def list_incoming(connection: Connection, *conditions: ColumnElement[bool]) -> list[InboxMessage]:
    query = select(inbox).where(*conditions).order_by(inbox.c.id)
    return fetch_all(connection, InboxMessage, query)


def list_enclosures(connection: Connection, package: int) -> list[Enclosure]:
    query = select(enclosures).filter_by(package=package).order_by(enclosures.c.id)
    return fetch_all(connection, Enclosure, query)


def find_link(connection: Connection) -> LinkState | None:
    """Return the state of the link, or None if the exchange has never been used."""
    return fetch_first(connection, LinkState, select(link))
