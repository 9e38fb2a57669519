"""Add reminder mails."""

import sqlalchemy as sa
from alembic import op

depends_on = ["tasks.doing/0001_add_links_to_tasks"]


def upgrade() -> None:
    op.create_table(
        "task_reminder_mail",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("link", sa.Integer(), nullable=False),
        sa.Column("key", sa.Text(), nullable=False),
        sa.Column("facts", sa.JSON(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.Column("next_at", sa.BigInteger(), nullable=True),
        sa.Column("sent_at", sa.BigInteger(), nullable=True),
        sa.Column("failure", sa.Text(), nullable=False),
        sa.ForeignKeyConstraint(
            ["link"], ["task_link.id"], name=op.f("fk_task_reminder_mail_link")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_task_reminder_mail")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_task_reminder_mail_link"), "task_reminder_mail", ["link"], unique=False
    )
    op.create_index(
        op.f("ix_task_reminder_mail_next_at"), "task_reminder_mail", ["next_at"], unique=False
    )
