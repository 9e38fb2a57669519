"""Tie each reply to the opening that the notice stated when the reply was given."""

import json

import sqlalchemy as sa
from alembic import op

VERSIONS = sa.text(
    """
    SELECT made.at, logged.after FROM office_change_row logged
    JOIN office_change made ON made.id = logged.change
    WHERE logged.table_name = 'convening_issue' AND logged.after <> ''
    ORDER BY logged.change, logged.position
    """
)
ISSUES = sa.table(
    "convening_issue", sa.column("session"), sa.column("sent_at"), sa.column("summons", sa.JSON)
)
# The first version also takes any reply that seems older, as after a change of the clock.
TIE = sa.text(
    "UPDATE convening_reply SET opening = :opening"
    " WHERE session = :session AND (at >= :since OR opening = '')"
)


def upgrade() -> None:
    op.add_column(
        "convening_reply", sa.Column("opening", sa.Text(), server_default="", nullable=False)
    )
    connection = op.get_bind()
    logged = [(at, json.loads(line)) for at, line in connection.execute(VERSIONS)]
    present = [(row["sent_at"], row) for row in connection.execute(sa.select(ISSUES)).mappings()]
    for since, issue in (*logged, *present):
        if events := (issue.get("summons") or {}).get("events"):
            opening = events[0]["starts"]
            connection.execute(
                TIE, {"opening": opening, "session": issue["session"], "since": since}
            )
