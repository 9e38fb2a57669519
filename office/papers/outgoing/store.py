"""Loads outgoing papers. The caller adds the conditions that keep to the user's rights."""

from sqlalchemy import ColumnElement, Connection, select

from office.kit.database.records import fetch_all, fetch_first
from office.papers.outgoing.tables import OutgoingPaper, outgoing


def find_paper(
    connection: Connection, id: int, *conditions: ColumnElement[bool]
) -> OutgoingPaper | None:
    query = select(outgoing).filter_by(id=id).where(*conditions)
    return fetch_first(connection, OutgoingPaper, query)


def list_papers(connection: Connection, *conditions: ColumnElement[bool]) -> list[OutgoingPaper]:
    query = select(outgoing).where(*conditions).order_by(outgoing.c.id)
    return fetch_all(connection, OutgoingPaper, query)
