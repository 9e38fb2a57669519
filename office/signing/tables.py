"""The pictures that signatures show, and whose certificates are whose. No key is kept."""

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
