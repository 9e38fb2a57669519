"""Add retention."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _migrate_recording_choice()
    _migrate_recording_deletion()
    _migrate_recording_period()
    _migrate_recording_warning()


def _migrate_recording_choice() -> None:
    op.create_table(
        "recording_choice",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("keep", sa.Boolean(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_recording_choice")),
        sa.UniqueConstraint("session", name=op.f("uq_recording_choice_session")),
        sqlite_autoincrement=True,
    )


def _migrate_recording_deletion() -> None:
    op.create_table(
        "recording_deletion",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("sitting", sa.Text(), nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_recording_deletion")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_recording_deletion_session"), "recording_deletion", ["session"], unique=False
    )


def _migrate_recording_period() -> None:
    op.create_table(
        "recording_period",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("days", sa.Integer(), nullable=True),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_recording_period")),
        sqlite_autoincrement=True,
    )


def _migrate_recording_warning() -> None:
    op.create_table(
        "recording_warning",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("sitting", sa.Text(), nullable=False),
        sa.Column("delete_on", sa.Date(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_recording_warning")),
        sqlite_autoincrement=True,
    )
