"""Keep the petitions that a commune has passed up, and those that a province has got."""

import sqlalchemy as sa
from alembic import op

depends_on = ["petitions/0001_add_petitions", "exchange/0001_add_inbox_and_outbox"]


def upgrade() -> None:
    op.create_table(
        "petition_pass",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("petition", sa.Integer(), nullable=False),
        sa.Column("package", sa.Integer(), nullable=False),
        *_texts("document", "superior", "body", "owner", "status", "returned"),
        sa.Column("heard_at", sa.BigInteger()),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.Column("answer", sa.Integer()),
        *_foreign_keys("petition_pass", petition="petition.id", package="exchange_outbox.id"),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_petition_pass")),
        sa.UniqueConstraint("document", name=op.f("uq_petition_pass_document")),
        sqlite_autoincrement=True,
    )
    op.create_index("ix_petition_pass_petition", "petition_pass", ["petition"])
    op.create_table(
        "petition_arrival",
        sa.Column("petition", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("package", sa.Integer(), nullable=False),
        sa.Column("received", sa.Date(), nullable=False),
        *_texts("place", "source", "returned", "fingerprint"),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.Column("reply", sa.Integer()),
        *_foreign_keys(
            "petition_arrival",
            petition="petition.id",
            package="exchange_inbox.id",
            reply="exchange_outbox.id",
        ),
        sa.PrimaryKeyConstraint("petition", name=op.f("pk_petition_arrival")),
    )
    op.create_index("ix_petition_arrival_package", "petition_arrival", ["package"])


def _texts(*names: str) -> list[sa.Column[str]]:
    return [sa.Column(name, sa.Text(), nullable=False) for name in names]


def _foreign_keys(table: str, **targets: str) -> list[sa.ForeignKeyConstraint]:
    return [
        sa.ForeignKeyConstraint([column], [target], name=op.f(f"fk_{table}_{column}"))
        for column, target in targets.items()
    ]
