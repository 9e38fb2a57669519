"""The pictures that signatures show, and which certificate is whose. No key is stored."""

from datetime import date

from sqlalchemy import (
    BigInteger,
    Boolean,
    Column,
    Date,
    ForeignKey,
    Integer,
    Table,
    Text,
    UniqueConstraint,
)

from db.tables import office
from office.kit.database.records import Record
from office.kit.files.tables import files

pictures = Table(
    "signing_picture",
    office,
    Column("holder", Text, primary_key=True),  # "person:" and an account, or "seal"
    Column("file", ForeignKey(files.c.digest), nullable=False, index=True),
)

certificates = Table(
    "signing_certificate",
    office,
    Column("id", Integer, primary_key=True),
    Column("person", Text, nullable=False),
    Column("key", Text, nullable=False),  # SHA-256 of the public key
    Column("name", Text, nullable=False),
    Column("issuer", Text, nullable=False),
    Column("serial", Text, nullable=False),
    Column("until", Date, nullable=False),
    Column("confirmed", Boolean, nullable=False),
    Column("presented_at", BigInteger, nullable=False),
    UniqueConstraint("person", "key"),
    sqlite_autoincrement=True,
)


class RecordedCertificate(Record, frozen=True):
    """A certificate that a person has presented. It counts as theirs once it is confirmed."""

    stored_in = certificates

    id: int
    person: str
    key: str
    name: str
    issuer: str
    serial: str
    until: date
    confirmed: bool
    presented_at: int
