"""Store passages, with their terms and vectors."""

import sqlalchemy as sa
from alembic import op

FULL_TEXT = {
    "sqlite": [
        """CREATE VIRTUAL TABLE search_fts_passages USING fts5(
            terms, content=library_passage_terms, content_rowid=id, tokenize=ascii, detail=none)""",
        """CREATE TRIGGER search_fts_passages_insert AFTER INSERT ON library_passage_terms BEGIN
            INSERT INTO search_fts_passages(rowid, terms) VALUES (new.id, new.terms); END""",
        """CREATE TRIGGER search_fts_passages_delete AFTER DELETE ON library_passage_terms BEGIN
            INSERT INTO search_fts_passages(search_fts_passages, rowid, terms)
            VALUES ('delete', old.id, old.terms); END""",
    ],
    # Each term of a question scans the pending list, so keep that short.
    "postgresql": [
        """CREATE INDEX search_fts_passages ON library_passage_terms
            USING gin (string_to_array(terms, ' ')) WITH (gin_pending_list_limit = 512)"""
    ],
}


def upgrade() -> None:
    op.create_table(
        "library_passage",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("act", sa.Text(), nullable=False, index=True),
        sa.Column("section", sa.Integer(), nullable=False),
        sa.Column("annex", sa.Integer(), nullable=False),
        sa.Column("article", sa.Text(), nullable=False),
        sa.Column("text", sa.Text(), nullable=False),
        sqlite_autoincrement=True,
    )
    op.create_table(
        "library_passage_terms",
        sa.Column("id", sa.Integer(), primary_key=True, autoincrement=False),
        sa.Column("terms", sa.Text(), nullable=False),
    )
    op.create_table(
        "library_vector",
        sa.Column("id", sa.Integer(), primary_key=True),
        sa.Column("passage", sa.Integer(), nullable=False, unique=True),
        sa.Column("model", sa.Text(), nullable=False, index=True),
        sa.Column("vector", sa.LargeBinary(), nullable=False),
        sqlite_autoincrement=True,
    )
    for statement in FULL_TEXT[op.get_bind().dialect.name]:
        op.execute(statement)
