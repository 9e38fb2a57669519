"""Have the stored minutes read for personal reasons, which minutes used to state."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    op.create_table(
        "minutes_with_reasons",
        sa.Column("paper", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("checked", sa.Boolean(), nullable=False),
        sa.ForeignKeyConstraint(
            ["paper"],
            ["outgoing_paper.id"],
            name=op.f("fk_minutes_with_reasons_paper_outgoing_paper"),
        ),
        sa.PrimaryKeyConstraint("paper", name=op.f("pk_minutes_with_reasons")),
    )
    papers = sa.table("outgoing_paper", sa.column("id"), sa.column("subject", sa.Text()))
    noted = sa.table("minutes_with_reasons", sa.column("paper"), sa.column("checked"))
    subjects = ("minutes:%", "extract:%", "proceedings:%:minutes%", "proceedings:%:hearing%")
    stored = sa.select(papers.c.id, sa.false()).where(sa.or_(*map(papers.c.subject.like, subjects)))
    op.execute(noted.insert().from_select(["paper", "checked"], stored))
