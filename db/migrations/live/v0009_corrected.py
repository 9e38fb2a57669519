"""Lists of sessions also tell of a name or a day that was corrected."""

import sqlalchemy as sa
from alembic import op

revision = "0009_corrected"
down_revision = "0008_desks"

TELLING = sa.text(
    "name IN ('SessionPlanned', 'SittingOpened', 'SittingClosed', 'SittingAdded', 'SessionClosed', "
    "'PersonAdded', 'PersonChanged', 'ItemInserted', 'SessionCorrected')"
)


def upgrade() -> None:
    op.drop_index("ix_event_telling", "event")
    op.create_index(
        "ix_event_telling",
        "event",
        ["meeting", "number"],
        sqlite_where=TELLING,
        postgresql_where=TELLING,
    )
