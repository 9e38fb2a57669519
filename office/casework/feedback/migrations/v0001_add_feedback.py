"""Add feedback."""

from typing import Any

import sqlalchemy as sa
from alembic import op

depends_on = ["places/0001_add_communes"]

CASE_TEXTS = "code channel kind title text place village state reason remark body person verdict"
INDEXES = {
    "ix_feedback_commune": "commune received_on",
    "ix_feedback_due": "first_due state done_on proven extended stopped_on"
    " commune body received_on rating reopened_on",
    "ix_feedback_state": "state first_due",
    "ix_feedback_unit": "unit state",
}


def upgrade() -> None:
    _add_cases()
    for name, columns in INDEXES.items():
        op.create_index(name, "feedback_case", columns.split())
    op.create_index("ix_feedback_code", "feedback_case", ["code"], unique=True)
    _add_story()
    _add_private()
    op.create_index("ix_feedback_reporter_key", "feedback_reporter", ["key"], unique=True)
    _table("limit", *_of(sa.Text, "kind"), _key("unit", "unit.id"), *_of(sa.Integer, "days"))


def _add_cases() -> None:
    _table(
        "case",
        *_of(sa.Text, f"{CASE_TEXTS} last_step words"),
        *_of(sa.Boolean, "public urgent extended proven"),
        *_of(sa.Double, "lat lon", nullable=True),
        *_of(sa.Integer, "people"),
        *_of(sa.Integer, "rating", nullable=True),
        *_of(sa.BigInteger, "received_at"),
        *_of(sa.Date, "received_on", index=True),
        *_of(sa.Date, "first_due due moved_on"),
        *_of(sa.Date, "asked_due stopped_on done_on published_on reopened_on", nullable=True),
        _key("commune", "commune.id"),
        _key("unit", "unit.id"),
        _key("same_as", "feedback_case.id", index=True),
    )


def _add_story() -> None:
    day = _of(sa.Date, "day", nullable=True)
    _table("step", _case(), *_of(sa.BigInteger, "at"), *_of(sa.Text, "step actor body text"), *day)
    _table(
        "answer",
        _case(),
        *_of(sa.Text, "owner body team text state"),
        _key("unit", "unit.id"),
        *_of(sa.Boolean, "declines"),
        *_of(sa.Date, "day"),
    )


def _add_private() -> None:
    _table(
        "photo",
        _case(),
        _key("answer", "feedback_answer.id", index=True),
        *_of(sa.BigInteger, "at"),
        sa.Column("file", sa.Text, sa.ForeignKey("file.digest"), nullable=False, index=True),
        sa.Column("covered", sa.Text, sa.ForeignKey("file.digest"), index=True),
        sa.Column("boxes", sa.JSON),
        sa.Column("metres", sa.Integer),
    )
    _table(
        "reporter",
        _case(),
        *_of(sa.Boolean, "decides"),
        *_of(sa.BigInteger, "at"),
        *_of(sa.Text, "key said landmark reply objection language"),
        sa.Column("consents", sa.Boolean),
        sa.Column("contact", sa.LargeBinary),
    )
    _table("look", _case(), *_of(sa.Text, "person reason"), *_of(sa.BigInteger, "at"))


def _table(name: str, *columns: sa.Column[Any]) -> None:
    id = sa.Column("id", sa.Integer, primary_key=True)
    op.create_table(f"feedback_{name}", id, *columns, sqlite_autoincrement=True)


def _of(kind: Any, names: str, nullable: bool = False, index: bool = False) -> list[sa.Column[Any]]:
    return [sa.Column(name, kind, nullable=nullable, index=index) for name in names.split()]


def _key(name: str, target: str, index: bool = False) -> sa.Column[int]:
    return sa.Column(name, sa.Integer, sa.ForeignKey(target), index=index)


def _case() -> sa.Column[int]:
    target = sa.ForeignKey("feedback_case.id")
    return sa.Column("feedback", sa.Integer, target, nullable=False, index=True)
