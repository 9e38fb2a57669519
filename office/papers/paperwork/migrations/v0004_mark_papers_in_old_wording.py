"""Mark the submitted papers whose facts are now worded otherwise."""

import sqlalchemy as sa
from alembic import op

REWORDED = (
    "question-letter:",
    "question-ruling:",
    "supervision_report:",
    "coordination:",
    "programme_letter:",
    "written_result:",
)


def upgrade() -> None:
    column: sa.Column[bool] = sa.Column(
        "old_wording", sa.Boolean(), nullable=False, server_default="0"
    )
    op.add_column("paperwork_text", column)
    texts = sa.table("paperwork_text", sa.column("subject"), sa.column("old_wording", sa.Boolean()))
    reworded = (texts.c.subject.startswith(prefix, autoescape=True) for prefix in REWORDED)
    op.execute(texts.update().where(sa.or_(*reworded)).values(old_wording=True))
