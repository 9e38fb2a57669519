"""How much of the audit log each collector (a syslog server) has received.

Changes to this table are kept out of the office's change log.
"""

from sqlalchemy import BigInteger, Column, Table, Text

from db.tables import office

syslog_cursor = Table(
    "syslog_cursor",
    office,
    Column("collector", Text, primary_key=True),  # host and port
    Column("audit_number", BigInteger, nullable=False),
    Column("audit_at", BigInteger, nullable=False),  # of that row
    Column("change", BigInteger, nullable=False),
)
