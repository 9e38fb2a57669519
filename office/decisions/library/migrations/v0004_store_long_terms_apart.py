"""Have PostgreSQL store long terms outside their rows.

Its index names rows, and it reads each row's page to learn the id. With a third of the pages, they
stay in its cache.
"""

from alembic import op


def upgrade() -> None:
    if op.get_bind().dialect.name != "postgresql":
        return
    op.execute("ALTER TABLE library_passage_terms SET (toast_tuple_target = 128)")
    # This changes no value, but has the stored rows written anew.
    op.execute("ALTER TABLE library_passage_terms ALTER terms TYPE text USING terms || ''")
    op.execute("ANALYZE library_passage_terms")
