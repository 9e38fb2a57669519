"""Add phone signing."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_phone_account()
    _migrate_phone_batch()
    _migrate_phone_item()


def _migrate_phone_account() -> None:
    op.create_table(
        "phone_account",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("seal", sa.Text(), nullable=False),
        sa.Column("service", sa.Text(), nullable=False),
        sa.Column("user_id", sa.Text(), nullable=False),
        sa.Column("holder", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_phone_account")),
        sa.UniqueConstraint("person", "seal", name=op.f("uq_phone_account_person_seal")),
        sqlite_autoincrement=True,
    )


def _migrate_phone_batch() -> None:
    op.create_table(
        "phone_batch",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("person", sa.Text(), nullable=False),
        sa.Column("address", sa.Text(), nullable=False),
        sa.Column("seal", sa.Text(), nullable=False),
        sa.Column("service", sa.Text(), nullable=False),
        sa.Column("signer", sa.LargeBinary(), nullable=True),
        sa.Column("is_test", sa.Boolean(), nullable=False),
        sa.Column("phase", sa.Text(), nullable=False),
        sa.Column("since", sa.BigInteger(), nullable=False),
        sa.Column("confirmations", sa.Integer(), nullable=False),
        sa.Column("expected", sa.Integer(), nullable=False),
        sa.Column("code", sa.Text(), nullable=False),
        sa.Column("request", sa.Text(), nullable=False),
        sa.Column("error", sa.JSON(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_phone_batch")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_phone_batch_person"), "phone_batch", ["person"], unique=False)


def _migrate_phone_item() -> None:
    op.create_table(
        "phone_item",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("batch", sa.Integer(), nullable=False),
        sa.Column("paper", sa.Integer(), nullable=False),
        sa.Column("pdf", sa.Text(), nullable=False),
        sa.Column("holder", sa.JSON(), nullable=True),
        sa.Column("state", sa.Text(), nullable=False),
        sa.Column("progress", sa.LargeBinary(), nullable=True),
        sa.Column("digest", sa.LargeBinary(), nullable=True),
        sa.Column("signature", sa.LargeBinary(), nullable=True),
        sa.Column("restarts", sa.Integer(), nullable=False),
        sa.Column("error", sa.JSON(), nullable=True),
        sa.ForeignKeyConstraint(["batch"], ["phone_batch.id"], name=op.f("fk_phone_item_batch")),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_phone_item")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_phone_item_batch"), "phone_item", ["batch"], unique=False)
