"""The table through which a cluster's hubs and its backup timer share the recovery sheet."""

from sqlalchemy import Column, Integer, Table, Text

from db.tables import live

shared_recovery = Table(
    "shared_recovery",
    live,
    Column("id", Integer, primary_key=True, autoincrement=False),  # there is one row at most
    Column("state", Text, nullable=False),  # JSON; the codes in it are encrypted
)
