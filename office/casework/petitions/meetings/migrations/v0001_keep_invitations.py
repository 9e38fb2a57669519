"""Keep invitations."""

import sqlalchemy as sa
from alembic import op

depends_on = ["petitions/0001_add_petitions"]


def upgrade() -> None:
    op.create_table(
        "voter_meeting_invitation",
        sa.Column("id", sa.Integer(), autoincrement=False, nullable=False),
        sa.Column("edition", sa.Integer(), nullable=False),
        sa.Column("facts", sa.Text(), nullable=False),
        *(sa.Column(name, sa.JSON(), nullable=False) for name in ("sender", "roster", "dropped")),
        sa.ForeignKeyConstraint(
            ["id"], ["voter_meeting.id"], name=op.f("fk_voter_meeting_invitation_id_voter_meeting")
        ),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_voter_meeting_invitation")),
    )
    op.create_table(
        "voter_meeting_line",
        sa.Column("id", sa.Text(), nullable=False),
        sa.Column("revision", sa.BigInteger(), nullable=False),
        sa.Column("mark", sa.Text(), nullable=False),
        sa.PrimaryKeyConstraint("id", name=op.f("pk_voter_meeting_line")),
    )
