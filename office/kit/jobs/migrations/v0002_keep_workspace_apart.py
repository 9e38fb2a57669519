"""Move a job's workspace out of its arguments, and queue again the mail that failed on it."""

import sqlalchemy as sa
from alembic import op

job = sa.table(
    "job",
    sa.column("id", sa.Integer()),
    sa.column("kind", sa.Text()),
    sa.column("args", sa.JSON()),
    sa.column("workspace", sa.Text()),
    sa.column("state", sa.Text()),
    sa.column("due_at", sa.BigInteger()),
    sa.column("attempts", sa.Integer()),
    sa.column("outcome", sa.JSON(none_as_null=True)),
)


def upgrade() -> None:
    op.add_column(
        "job", sa.Column("workspace", sa.Text(), server_default="council", nullable=False)
    )
    connection = op.get_bind()
    of_delegation = job.select().where(job.c.args["workspace"].as_string() == "delegation")
    for row in connection.execute(of_delegation).all():
        args = {name: value for name, value in row.args.items() if name != "workspace"}
        own = job.update().where(job.c.id == row.id)
        connection.execute(own.values(args=args, workspace="delegation"))
        has_failed = row.state in ("waiting", "given_up") and row.outcome
        if row.kind == "notices.mail" and has_failed:
            connection.execute(own.values(state="waiting", due_at=0, attempts=0, outcome=None))
