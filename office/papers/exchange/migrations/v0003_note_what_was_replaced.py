"""Note which paper has replaced a sent one. Until now only the envelope said so."""

import re
from html import unescape

import sqlalchemy as sa
from alembic import op

REPLACED = re.compile(r"ReplacementInfo>\s*<[\w:]*DocumentId>([^<]+)<")
SENT = """SELECT paper, envelope FROM exchange_outbox WHERE envelope LIKE '%ReplacementInfo%'
    AND paper IS NOT NULL AND fault IS NULL ORDER BY id"""
NOTE = "UPDATE exchange_copy SET replaced_by = :paper WHERE document = :document"


def upgrade() -> None:
    op.add_column("exchange_copy", sa.Column("replaced_by", sa.Integer()))
    connection = op.get_bind()
    for paper, envelope in connection.execute(sa.text(SENT)).all():
        for document in REPLACED.findall(envelope):
            connection.execute(sa.text(NOTE), {"paper": paper, "document": unescape(document)})
