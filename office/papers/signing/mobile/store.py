"""Reads and writes the batches of phone signing, for both the pages and the job."""

from typing import Any

from msgspec import Struct
from sqlalchemy import Connection, select

from hub.errors import UserError
from office.kit.database.records import fetch_all, fetch_first
from office.papers.signing.mobile.services import Credential
from office.papers.signing.mobile.tables import (
    BatchItem,
    ItemState,
    Phase,
    PhoneBatch,
    batches,
    items,
)
from office.papers.signing.papers import PATH as SIGNING
from office.papers.signing.stamps import SigningCertificate
from office.papers.signing.tables import certificates

PATH = f"{SIGNING}/phone"
CLEARED = {"progress": None, "digest": None, "signature": None}


class BatchKey(Struct, frozen=True):
    """The key of a batch. A seal and a test key have no `certificate`."""

    user_id: str
    credential: Credential
    certificate: SigningCertificate | None
    was_recorded: bool


def label_of(batch: PhoneBatch, item: BatchItem) -> str:
    """Return the label that the phone shows for a paper. The service never learns its title."""
    return f"{batch.code}-{item.paper}"


def dump_error(error: UserError) -> dict[str, object]:
    return {"reason": error.reason, "values": error.values}


def load_error(stored: dict[str, Any] | None) -> UserError | None:
    return UserError(stored["reason"], **stored["values"]) if stored else None


def active_batch(connection: Connection, person: str) -> int | None:
    query = select(batches.c.id).filter_by(person=person).where(batches.c.phase != Phase.ENDED)
    batch_id: int | None = connection.scalar(query)
    return batch_id


def find_batch(connection: Connection, **columns: object) -> PhoneBatch | None:
    return fetch_first(connection, PhoneBatch, select(batches).filter_by(**columns))


def items_of(connection: Connection, batch: int) -> list[BatchItem]:
    """Return a batch's items without their progress, which is large."""
    columns = [column for column in items.c if column is not items.c.progress]
    return fetch_all(
        connection, BatchItem, select(*columns).filter_by(batch=batch).order_by(items.c.id)
    )


def is_recorded(
    connection: Connection, person: str, certificate: SigningCertificate | None
) -> bool:
    query = select(certificates.c.key).filter_by(person=person, confirmed=True)
    return certificate is not None and certificate.key in connection.scalars(query).all()


def end_batch(connection: Connection, batch: int, error: UserError | None) -> bool:
    """End a batch and drop what it has prepared. Return False if it had ended before."""
    still_open = items.update().filter_by(batch=batch, state=ItemState.OPEN)
    connection.execute(still_open.values(state=ItemState.REFUSED, **CLEARED))
    active = batches.update().filter_by(id=batch).where(batches.c.phase != Phase.ENDED)
    stored = dump_error(error) if error else None
    ended = active.values(phase=Phase.ENDED, signer=None, request="", error=stored)
    return bool(connection.execute(ended).rowcount)
