"""Keep unfinished renditions."""

import sqlalchemy as sa
from alembic import op

depends_on = ["documents/0001_keep_documents"]


def upgrade() -> None:
    _migrate_rendition_erasure()
    _migrate_rendition_work()


def _migrate_rendition_erasure() -> None:
    op.create_table(
        "rendition_erasure",
        sa.Column("id", sa.Integer(), nullable=False),
        sa.Column("rendition", sa.Integer(), nullable=False),
        sa.Column("page", sa.Integer(), nullable=True),
        sa.ForeignKeyConstraint(
            ["rendition"], ["rendition.id"], name=op.f("fk_rendition_erasure_rendition")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_rendition_erasure")),
        sqlite_autoincrement=True,
    )


def _migrate_rendition_work() -> None:
    op.create_table(
        "rendition_work",
        sa.Column("rendition", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("job", sa.Integer(), nullable=False),
        sa.Column("password", sa.Text(), nullable=True),
        sa.Column("pdf", sa.Text(), nullable=True),
        sa.Column("remarks", sa.JSON(), nullable=False),
        sa.Column("blurred", sa.JSON(), nullable=False),
        sa.ForeignKeyConstraint(["pdf"], ["file.digest"], name=op.f("fk_rendition_work_pdf")),
        sa.ForeignKeyConstraint(
            ["rendition"], ["rendition.id"], name=op.f("fk_rendition_work_rendition")
        ),
        sa.PrimaryKeyConstraint("rendition", name=op.f("pk_rendition_work")),
    )
    op.create_index(op.f("ix_rendition_work_pdf"), "rendition_work", ["pdf"], unique=False)
