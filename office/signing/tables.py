"""The pictures that signatures show. There is no table for keys: none is kept."""

from sqlalchemy import Column, ForeignKey, Table, Text

from db.tables import office
from office.kit.files.tables import files

pictures = Table(
    "signing_picture",
    office,
    Column("holder", Text, primary_key=True),  # "person:" and an account, or "seal"
    Column("file", ForeignKey(files.c.digest), nullable=False, index=True),
)
