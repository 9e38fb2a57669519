"""Let a submission refer to the sender whom another register shares."""

from alembic import op

depends_on = ["letters/0001_add_letters"]


def upgrade() -> None:
    # SQLite adds a foreign key only together with its column.
    op.execute(
        "ALTER TABLE submission ADD COLUMN sender INTEGER"
        " CONSTRAINT fk_submission_sender REFERENCES letter_writer (id)"
    )
    op.create_index(op.f("ix_submission_sender"), "submission", ["sender"])
