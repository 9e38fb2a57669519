"""Tells whether anything that an archive holds was taken back since the archive was begun."""

from sqlalchemy import Engine, func, or_, select

from office.decisions.record.account import Part
from office.kit.files.content import hash_chunks
from office.sessions.documents.access import SHELF
from office.sessions.documents.closed import is_stored_as_closed
from office.sessions.documents.redaction.tables import HAS_BARS, public_copies
from office.sessions.documents.rules import State
from office.sessions.documents.tables import documents, paper_items, renditions, versions

# The issued versions that have black bars.
BARRED = (
    select(*versions.c["id", "document", "number", "rendition"], public_copies.c.bars)
    .select_from(SHELF.join(public_copies))
    .where(HAS_BARS, versions.c.state == State.ISSUED)
    .order_by(versions.c.id)
)


def secrets_of(office: Engine, session: int) -> str:
    """Return a fingerprint that changes when an item is marked secret or a document is erased."""
    erased = select(func.count()).where(renditions.c.state == "erased")
    with office.connect() as connection:
        items = sorted(connection.scalars(select(paper_items.c.item).filter_by(session=session)))
        return hash_chunks([repr((items, connection.scalar(erased))).encode()])[:16]


def restrictions_of(office: Engine, session: int, part: Part) -> str:
    """Return a fingerprint that changes when an archive may no longer hold what it did.

    For the ordinary archive, that is also when a document is withdrawn, restricted or barred.
    """
    secrets, own = secrets_of(office, session), documents.c.session == session
    if part is Part.WHOLE:
        return secrets
    is_restricted = (versions.c.state == State.ISSUED) & or_(
        ~documents.c.to_all, is_stored_as_closed()
    )
    gone = select(versions.c.id).join(documents).order_by(versions.c.id)
    gone = gone.where(own, (versions.c.state == State.WITHDRAWN) | is_restricted)
    with office.connect() as connection:
        rows = [list(map(tuple, connection.execute(each))) for each in (gone, BARRED.where(own))]
    return hash_chunks([repr((secrets, rows)).encode()])[:16]
