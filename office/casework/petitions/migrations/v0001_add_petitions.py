"""Add petitions."""

from typing import Any

import sqlalchemy as sa
from alembic import op

depends_on = ["outgoing/0001_add_outgoing_papers", "places/0001_add_communes"]

FIELD_TEXTS = "name keywords body name_order words identity"
MEETING_TEXTS = "owner round hour place venue link delegates state note"
PETITION_TEXTS = """
    code reference identity owner source round place district text field level body helping
    committee state result confirmation code_order place_order body_order words
"""
PETITION_DAYS = "sent_on due due_again answered_on result_due confirmed_on"
PETITION_KEYS = {
    "meeting": "voter_meeting",
    "commune": "commune",
    "unit": "unit",
    "committee_unit": "unit",
    "transfer": "outgoing_paper",
    "parent": "petition",
    "merged_into": "petition",
    "repeat_of": "petition",
}
ANSWER_TEXTS = "owner body state notation text claim claim_reason verdict"
INDEXED = {
    "petition_field": "identity",
    "voter_meeting": "day round",
    "petition": """
        identity meeting round commune committee_unit state transfer parent merged_into repeat_of
    """,
    "petition_answer": "petition",
}


def upgrade() -> None:
    committee = sa.Column("committee", sa.Text(), server_default="", nullable=False)
    _table("petition_field", FIELD_TEXTS, {"committee_unit": "unit"}, committee)
    _table("voter_meeting", MEETING_TEXTS, {"unit": "unit", "commune": "commune"}, *_of_meeting())
    _table("petition", PETITION_TEXTS, PETITION_KEYS, *_of_petition())
    _table("petition_answer", ANSWER_TEXTS, {"unit": "unit"}, *_of_answer())
    for table, columns in INDEXED.items():
        for column in columns.split():
            op.create_index(f"ix_{table}_{column}", table, [column])
    op.create_index("ix_petition_unit_state", "petition", ["unit", "state"])


def _table(name: str, texts: str, keys: dict[str, str], *more: Any) -> None:
    op.create_table(
        name,
        sa.Column("id", sa.Integer(), nullable=False),
        *(sa.Column(column, sa.Text(), nullable=False) for column in texts.split()),
        *(sa.Column(column, sa.Integer(), _key(name, column, to)) for column, to in keys.items()),
        *more,
        sa.PrimaryKeyConstraint("id", name=op.f(f"pk_{name}")),
        sqlite_autoincrement=True,
    )


def _key(table: str, column: str, to: str) -> sa.ForeignKey:
    return sa.ForeignKey(f"{to}.id", name=op.f(f"fk_{table}_{column}"))


def _of_meeting() -> list[Any]:
    return [
        sa.Column("session", sa.Integer()),
        sa.Column("day", sa.Date(), nullable=False),
        sa.Column("online", sa.Boolean(), nullable=False),
        sa.Column("voters", sa.Integer()),
    ]


def _of_petition() -> list[Any]:
    return [
        sa.Column("number", sa.Integer(), nullable=False),
        sa.Column("session", sa.Integer()),
        sa.Column("received", sa.Date(), nullable=False),
        *(sa.Column(column, sa.Date()) for column in PETITION_DAYS.split()),
        sa.UniqueConstraint("number", name=op.f("uq_petition_number")),
    ]


def _of_answer() -> list[Any]:
    petition = _key("petition_answer", "petition", "petition")
    return [
        sa.Column("petition", sa.Integer(), petition, nullable=False),
        sa.Column("day", sa.Date()),
        sa.Column("claim_due", sa.Date()),
    ]
