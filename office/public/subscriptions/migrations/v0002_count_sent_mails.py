"""Count sent mails."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "subscription_sent_mail",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("at", sa.BigInteger(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_subscription_sent_mail")),
        sqlite_autoincrement=True,
    )
    op.create_index(
        op.f("ix_subscription_sent_mail_at"), "subscription_sent_mail", ["at"], unique=False
    )
