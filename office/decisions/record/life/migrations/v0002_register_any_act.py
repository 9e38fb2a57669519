"""Register acts of any issuer, and relations that are partial or only proposed."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    _extend_entered()
    _allow_equal_numbers()
    _extend_links()
    op.create_table(
        "resolution_link_passage",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_resolution_link_passage")),
    )


def _extend_entered() -> None:
    table = "resolution_entered"
    op.add_column(table, sa.Column("kind", sa.Text(), nullable=False, server_default="resolution"))
    op.add_column(table, sa.Column("issuer", sa.Text(), server_default=""))
    op.add_column(table, sa.Column("period_end", sa.Date()))
    for name, value in (("imported", sa.false()), ("checked", sa.true())):
        op.add_column(table, sa.Column(name, sa.Boolean(), nullable=False, server_default=value))
    for name in ("doubts", "file_name", "text_digest"):
        op.add_column(table, sa.Column(name, sa.Text(), nullable=False, server_default=""))
    op.execute(
        "ALTER TABLE resolution_entered ADD COLUMN file TEXT"
        " CONSTRAINT fk_resolution_entered_file REFERENCES file (digest)"
    )
    for name in ("notation", "kind", "file", "text_digest"):
        op.create_index(op.f(f"ix_{table}_{name}"), table, [name])


def _allow_equal_numbers() -> None:
    """SQLite copies the table. It must not reuse the ids of deleted rows, which the log has."""
    connection = op.get_bind()
    counters = sa.table("sqlite_sequence", sa.column("name"), sa.column("seq"))
    own = counters.c.name == "resolution_link"
    is_sqlite = connection.dialect.name == "sqlite"
    last_id = connection.scalar(sa.select(counters.c.seq).where(own)) if is_sqlite else None
    options = {"sqlite_autoincrement": True}
    with op.batch_alter_table("resolution_link", table_kwargs=options) as batch:
        batch.drop_constraint(op.f("uq_resolution_link_resolution_notation_year_kind"), "unique")
    if last_id:
        connection.execute(counters.delete().where(own))
        connection.execute(counters.insert().values(name="resolution_link", seq=last_id))


def _extend_links() -> None:
    table = "resolution_link"
    op.add_column(table, sa.Column("state", sa.Text(), nullable=False, server_default="confirmed"))
    for name in ("issuer", "title", "target", "part", "places"):
        op.add_column(table, sa.Column(name, sa.Text(), nullable=False, server_default=""))
    for name in ("issued_on", "until"):
        op.add_column(table, sa.Column(name, sa.Date()))
    for name in ("resolution", "notation", "title", "target", "state"):
        op.create_index(op.f(f"ix_{table}_{name}"), table, [name])
