"""Keep the calendar ids of the meetings that exist, since these may have been sent."""

from alembic import op

depends_on = ["kit.notices/0002_note_failed_mail"]


def upgrade() -> None:
    op.execute(
        "INSERT INTO sent_event (key, host) "
        "SELECT 'meeting-' || CAST(session AS TEXT), '' FROM meeting_announcement"
    )
