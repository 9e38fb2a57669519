"""Index terms: FTS5 on SQLite, GIN on PostgreSQL. Both follow the table, also in a copy."""

import sqlalchemy as sa
from alembic import op

FULL_TEXT = {
    "sqlite": [
        """CREATE VIRTUAL TABLE search_fts USING fts5(
            terms, content=search_terms, content_rowid=id, tokenize=ascii, detail=none)""",
        """CREATE TRIGGER search_fts_insert AFTER INSERT ON search_terms BEGIN
            INSERT INTO search_fts(rowid, terms) VALUES (new.id, new.terms); END""",
        """CREATE TRIGGER search_fts_delete AFTER DELETE ON search_terms BEGIN
            INSERT INTO search_fts(search_fts, rowid, terms) VALUES ('delete', old.id, old.terms);
            END""",
    ],
    "postgresql": [
        """CREATE INDEX search_fts ON search_terms USING gin (string_to_array(terms, ' '))"""
    ],
}


def upgrade() -> None:
    op.create_table(
        "search_terms",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("table_name", sa.Text(), nullable=False),
        sa.Column("row_id", sa.BigInteger(), nullable=False),
        sa.Column("terms", sa.Text(), nullable=False),
        sa.UniqueConstraint("row_id", "table_name"),
        sqlite_autoincrement=True,
    )
    for statement in FULL_TEXT[op.get_bind().dialect.name]:
        op.execute(statement)
