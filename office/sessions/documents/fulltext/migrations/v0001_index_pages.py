"""Index pages: FTS5 on SQLite, GIN on PostgreSQL. Both follow the table, also in a copy."""

import sqlalchemy as sa
from alembic import op

FULL_TEXT = {
    "sqlite": [
        """CREATE VIRTUAL TABLE search_fts_pages USING fts5(
            terms, content=rendition_page_terms, content_rowid=id, tokenize=ascii, detail=none)""",
        """CREATE TRIGGER search_fts_pages_insert AFTER INSERT ON rendition_page_terms BEGIN
            INSERT INTO search_fts_pages(rowid, terms) VALUES (new.id, new.terms); END""",
        """CREATE TRIGGER search_fts_pages_delete AFTER DELETE ON rendition_page_terms BEGIN
            INSERT INTO search_fts_pages(search_fts_pages, rowid, terms)
            VALUES ('delete', old.id, old.terms); END""",
    ],
    "postgresql": [
        """CREATE INDEX search_fts_pages ON rendition_page_terms
            USING gin (string_to_array(terms, ' '))"""
    ],
}


def upgrade() -> None:
    op.create_table(
        "rendition_page_terms",
        sa.Column("id", sa.Integer(), primary_key=True, autoincrement=False),
        sa.Column("rendition", sa.Integer(), nullable=False, index=True),
        sa.Column("terms", sa.Text(), nullable=False),
    )
    for statement in FULL_TEXT[op.get_bind().dialect.name]:
        op.execute(statement)
