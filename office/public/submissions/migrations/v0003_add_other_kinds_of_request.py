"""Add other kinds of request."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_data_request_note()
    _migrate_erasure_request()


def _migrate_data_request_note() -> None:
    op.create_table(
        "data_request_note",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("sealed", sa.LargeBinary(), nullable=False),
        sa.ForeignKeyConstraint(
            ["id"], ["erasure_request.id"], name=op.f("fk_data_request_note_id")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_data_request_note")),
    )


def _migrate_erasure_request() -> None:
    op.add_column(
        "erasure_request", sa.Column("kind", sa.Text(), server_default="erasure", nullable=False)
    )
    op.add_column("erasure_request", sa.Column("reply_due", sa.Date(), nullable=True))
    op.add_column("erasure_request", sa.Column("replied_on", sa.Date(), nullable=True))
    op.add_column("erasure_request", sa.Column("extended_on", sa.Date(), nullable=True))
    op.add_column(
        "erasure_request",
        sa.Column("extension_reason", sa.Text(), server_default="", nullable=False),
    )
