"""The Official Account's tokens, and the consents and messages of its recipients.

Changes to these tables are not logged, so that a phone number can be erased.
"""

from enum import StrEnum, auto

from sqlalchemy import BigInteger, Boolean, Column, Index, Integer, LargeBinary, Table, Text

from db.tables import office
from office.kit import citizen_words
from office.kit.database.records import Record


class State(StrEnum):
    WAITING = auto()
    UNCONFIRMED = auto()  # Zalo may have it, so only an administrator sends it again
    SENT = auto()
    REFUSED = auto()
    EXPIRED = auto()
    SKIPPED = auto()  # read, outdated or stopped, or covered by another message


# One row while the account is connected.
account = Table(
    "zalo_account",
    office,
    Column("code_digest", Text, primary_key=True),  # of the authorization code
    Column("tokens", LargeBinary, nullable=False),  # encrypted
    Column("leased_at", BigInteger),  # while somebody refreshes them
)


class ZaloAccount(Record, frozen=True):
    stored_in = account

    code_digest: str
    tokens: bytes
    leased_at: int | None


consents = Table(
    "zalo_consent",
    office,
    Column("id", Integer, primary_key=True),
    Column("recipient", Text, nullable=False, unique=True),  # such as `person:NA001`
    Column("phone", LargeBinary, nullable=False),  # encrypted
    Column("name", LargeBinary),  # encrypted; only if its owner has agreed that Zalo gets it
    Column("at", BigInteger, nullable=False),
    Column("refused", Boolean, nullable=False),  # by Zalo; nothing is sent until it is given again
    sqlite_autoincrement=True,
)


class ZaloConsent(Record, frozen=True):
    stored_in = consents

    id: int
    recipient: str
    phone: bytes
    name: bytes | None
    at: int
    refused: bool


messages = Table(
    "zalo_message",
    office,
    Column("id", Integer, primary_key=True),
    Column("recipient", Text, nullable=False),
    Column("occasion", Text, nullable=False),
    Column("token", Text, nullable=False, unique=True),  # in its link, and Zalo's tracking id
    Column("path", Text, nullable=False),  # empty: the news is in an e-mail
    Column("on_portal", Boolean, nullable=False),
    Column("notice", Integer),
    Column("consent", Integer),  # under which it was sent
    Column("state", Text, nullable=False),
    Column("at", BigInteger, nullable=False),
    Column("next_at", BigInteger, index=True),  # while it waits
    Column("sent_at", BigInteger, index=True),
    Index("ix_zalo_message_occasion", "occasion", "recipient", unique=True),
    sqlite_autoincrement=True,
)


class ZaloMessage(Record, frozen=True):
    """A message that waits or was sent. It carries only a link to a page."""

    stored_in = messages

    id: int
    recipient: str
    occasion: str
    token: str
    path: str
    on_portal: bool
    notice: int | None
    consent: int | None
    state: str
    at: int
    next_at: int | None
    sent_at: int | None


citizen_words.exempt(consents, "phone", "name")  # `consent.stop` deletes them with their recipient
