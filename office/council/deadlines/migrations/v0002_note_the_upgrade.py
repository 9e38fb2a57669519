"""Note when an office that was already in use got the corrected time limits."""

import sqlalchemy as sa
from alembic import op

from hub.clock import localtime, machine_time


def upgrade() -> None:
    table = op.create_table(
        "deadline_upgrade",
        sa.Column("last_change", sa.BigInteger(), autoincrement=False, nullable=False),
        sa.Column("day", sa.Date(), nullable=False),
        sa.PrimaryKeyConstraint("last_change", name=op.f("pk_deadline_upgrade")),
    )
    last, at = op.get_bind().execute(sa.text("SELECT max(id), max(at) FROM office_change")).one()
    if last:
        day = localtime(max(at, machine_time())).date()  # the clock may have been reset
        op.bulk_insert(table, [{"last_change": last, "day": day}])
