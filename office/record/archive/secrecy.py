"""Tells whether anything has become a state secret since an archive was begun."""

from sqlalchemy import Engine, func, select

from office.documents.tables import paper_items, renditions
from office.kit.files.content import hash_chunks


def secrets_of(office: Engine, session: int) -> str:
    """Return a fingerprint that changes when an item is marked secret or a document is erased."""
    erased = select(func.count()).where(renditions.c.state == "erased")
    with office.connect() as connection:
        items = sorted(connection.scalars(select(paper_items.c.item).filter_by(session=session)))
        return hash_chunks([repr((items, connection.scalar(erased))).encode()])[:16]
