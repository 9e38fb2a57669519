"""Loads documents, renditions and pages. The caller checks rights with `access`."""

from sqlalchemy import Connection, select

from office.kit.database.records import fetch_first, fetch_one
from office.sessions.documents.tables import (
    Document,
    Rendition,
    RenditionPage,
    documents,
    pages,
    renditions,
)


def find_document(connection: Connection, id: object) -> Document | None:
    return fetch_first(connection, Document, select(documents).filter_by(id=id))


def find_rendition(connection: Connection, id: int) -> Rendition | None:
    return fetch_first(connection, Rendition, select(renditions).filter_by(id=id))


def find_page(connection: Connection, rendition: int, number: int) -> RenditionPage | None:
    query = select(pages).filter_by(rendition=rendition, number=number)
    return fetch_first(connection, RenditionPage, query)


def get_page(connection: Connection, rendition: int, number: int) -> RenditionPage:
    query = select(pages).filter_by(rendition=rendition, number=number)
    return fetch_one(connection, RenditionPage, query)
