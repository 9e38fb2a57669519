"""Link subjects to agenda items, and copy the links that the modules stored."""

import sqlalchemy as sa
from alembic import op

depends_on = [
    "documents/0001_keep_documents",
    "ledger.followup/0001_add_filings",
    "legal_review/0001_add_findings",
    "questioning_plan/0001_plan_the_questioning",
    "record.life/0003_add_drafts_for_a_session",
    "supervision.year/0001_add_the_supervision_year",
]

STORED = "SELECT {subject}, session, item FROM {table} WHERE session IS NOT NULL AND item <> ''"
# The item of the newest copy that a module filed in each session.
FILED = """
    SELECT '{prefix}:' || d.session, d.session, d.item
    FROM document d JOIN document_version v ON v.document = d.id
    WHERE d.item <> '' AND v.id IN (
        SELECT max(v.id) FROM document_version v
        JOIN document d ON d.id = v.document JOIN {table} f ON f.rendition = v.rendition
        GROUP BY d.session
    )
"""
QUERIES = (
    STORED.format(subject="'draft:' || id", table="session_draft"),
    STORED.format(subject="'legal-submission:' || id", table="legal_finding"),
    STORED.format(
        subject="'programme:' || year || '-' || programme || '-' || round",
        table="supervision_decision",
    ),
    FILED.format(prefix="follow-up", table="followup_filing"),
    FILED.format(prefix="questioning-resolution", table="questioning_filing"),
)


def upgrade() -> None:
    op.create_table(
        "agenda_link",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("subject", sa.Text(), nullable=False),
        sa.Column("session", sa.Integer(), nullable=False),
        sa.Column("item", sa.Text(), nullable=False),
        sa.Column("wording", sa.Text(), server_default="", nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_agenda_link")),
        sa.UniqueConstraint("subject", "session", name=op.f("uq_agenda_link_subject_session")),
        sqlite_autoincrement=True,
    )
    op.create_index(op.f("ix_agenda_link_session"), "agenda_link", ["session"])
    op.create_table(
        "agenda_upgrade",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_agenda_upgrade")),
    )
    for query in QUERIES:
        op.execute(f"INSERT INTO agenda_link (subject, session, item) {query}")
    op.execute("INSERT INTO agenda_upgrade (id) SELECT 1 FROM office_change LIMIT 1")
