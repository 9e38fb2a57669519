"""The last success and last error of each outside service. The table is not in the change log."""

from sqlalchemy import JSON, BigInteger, Column, Table, Text

from db.tables import office

connection_status = Table(
    "connection_status",
    office,
    Column("name", Text, primary_key=True),
    Column("success_at", BigInteger),
    Column("error_at", BigInteger),
    Column("error", JSON),  # `reason` and `values`
    Column("failing_since", BigInteger),  # the first error after the last success
)
