"""Let a reporter refer to the sender whom another register shares."""

from alembic import op

depends_on = ["letters/0001_add_letters"]


def upgrade() -> None:
    # SQLite adds a foreign key only together with its column.
    op.execute(
        "ALTER TABLE feedback_reporter ADD COLUMN sender INTEGER"
        " CONSTRAINT fk_feedback_reporter_sender REFERENCES letter_writer (id)"
    )
    op.create_index(op.f("ix_feedback_reporter_sender"), "feedback_reporter", ["sender"])
