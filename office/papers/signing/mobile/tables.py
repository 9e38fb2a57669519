"""The tables of phone signing: signers' accounts at a service, and their batches of papers.

They are kept out of the change log, so that their rows can be erased.
"""

from enum import StrEnum, auto
from typing import Any

from sqlalchemy import (
    JSON,
    BigInteger,
    Boolean,
    Column,
    ForeignKey,
    Integer,
    LargeBinary,
    Table,
    Text,
    UniqueConstraint,
)

from db.tables import office
from office.kit.database.records import Record


class Phase(StrEnum):
    PREPARING = auto()
    READY = auto()  # the digests are stored, and the service does not have them
    WAITING = auto()  # the service may have them, so they are never sent again
    FINISHING = auto()  # the signatures are stored
    ENDED = auto()


class ItemState(StrEnum):
    OPEN = auto()
    DONE = auto()
    REFUSED = auto()


accounts = Table(
    "phone_account",
    office,
    Column("id", Integer, primary_key=True),
    Column("person", Text, nullable=False),
    Column("seal", Text, nullable=False),  # the sealing body; empty for the person's own signature
    Column("service", Text, nullable=False),
    Column("user_id", Text, nullable=False),  # a citizen number or a tax code, encrypted, in hex
    Column("holder", Text, nullable=False),
    UniqueConstraint("person", "seal"),
    sqlite_autoincrement=True,
)

batches = Table(
    "phone_batch",
    office,
    Column("id", Integer, primary_key=True),
    Column("person", Text, nullable=False, index=True),
    Column("address", Text, nullable=False),
    Column("seal", Text, nullable=False),
    Column("service", Text, nullable=False),
    Column("signer", LargeBinary),  # an encrypted `BatchKey`, until the batch ends
    Column("is_test", Boolean, nullable=False),
    Column("phase", Text, nullable=False),
    Column("since", BigInteger, nullable=False),  # when the phase began
    Column("confirmations", Integer, nullable=False),  # given so far
    Column("expected", Integer, nullable=False),
    Column("code", Text, nullable=False),  # shown on both the page and the phone
    Column("request", Text, nullable=False),  # the id to poll; empty if it is unknown
    Column("error", JSON),
    sqlite_autoincrement=True,
)


class PhoneBatch(Record, frozen=True):
    """The papers that one signer confirms on a phone in one go, and how far that has come."""

    stored_in = batches

    id: int
    person: str
    address: str
    seal: str
    service: str
    signer: bytes | None
    is_test: bool
    phase: str
    since: int
    confirmations: int
    expected: int
    code: str
    request: str
    error: dict[str, Any] | None


items = Table(
    "phone_item",
    office,
    Column("id", Integer, primary_key=True),
    Column("batch", ForeignKey(batches.c.id), nullable=False, index=True),
    Column("paper", Integer, nullable=False),
    Column("pdf", Text, nullable=False),  # the digest of the edition that was shown
    Column("holder", JSON),
    Column("state", Text, nullable=False),
    Column("progress", LargeBinary),  # a `Progress`, while the item is open
    Column("digest", LargeBinary),  # set while the item is in the current request
    Column("signature", LargeBinary),
    Column("restarts", Integer, nullable=False),  # with another number
    Column("error", JSON),
    sqlite_autoincrement=True,
)


class BatchItem(Record, frozen=True):
    """One paper of a batch, without its large `progress`."""

    stored_in = items

    id: int
    batch: int
    paper: int
    pdf: str
    holder: dict[str, Any] | None  # a `Holder`
    state: str
    digest: bytes | None
    signature: bytes | None
    restarts: int
    error: dict[str, Any] | None
