"""Verifiable ballots: credentials, the committee's envelopes, and encrypted ballots."""

from typing import Any

import sqlalchemy as sa
from alembic import op

revision = "0012_verifiable"
down_revision = "0011_room_links"


def upgrade() -> None:
    _table("voter_credential", {"person": sa.Text()}, {"key": sa.Text()})
    between = {"recipient": sa.Text(), "sender": sa.Integer()}
    _table("key_envelope", between, {"envelope": sa.Text()})
    held = {"filed": sa.Boolean(), "ballot": sa.LargeBinary()}
    _table("encrypted_ballot", {"vote": sa.Text(), "tracker": sa.Text()}, held)


def _table(name: str, keys: dict[str, Any], more: dict[str, Any]) -> None:
    columns = {"meeting": sa.Integer(), **keys, **more}.items()
    op.create_table(
        name,
        *(sa.Column(column, kind, autoincrement=False, nullable=False) for column, kind in columns),
        sa.PrimaryKeyConstraint("meeting", *keys, name=f"pk_{name}"),
        sqlite_with_rowid=False,
    )
