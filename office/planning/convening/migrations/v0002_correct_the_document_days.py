"""Uploading a template also stored the default of 5 days, which nobody had chosen."""

import json

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    # The days themselves stay, because a row must match its change log.
    op.add_column("convening_setting", sa.Column("days_unchosen", sa.Boolean(), nullable=True))
    log = 'SELECT "before", "after" FROM office_change_row WHERE table_name = :name'
    changes = op.get_bind().execute(sa.text(log), {"name": "convening_setting"}).all()
    if changes and all(_template(before) != _template(after) for before, after in changes):
        op.execute("UPDATE convening_setting SET days_unchosen = true WHERE document_days = 5")


def _template(row: str | None) -> object:
    return json.loads(row or "{}").get("template")
