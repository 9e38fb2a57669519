"""Adds what the rules of a security level need: ages of passwords, locks and times of use."""

import sqlalchemy as sa
from alembic import op

revision = "0015_security_level"
down_revision = "0014_single_sign_on"


def upgrade() -> None:
    for table, name, kind, default in (
        ("account", "password_set_at", sa.BigInteger(), "0"),
        ("account", "former_passwords", sa.Text(), ""),
        ("account", "wrong", sa.Integer(), "0"),
        ("account", "locked_at", sa.BigInteger(), "0"),
        ("account", "staff_seen_at", sa.BigInteger(), "0"),
        ("door_session", "active_at", sa.BigInteger(), "0"),
        ("door_session", "on_screen", sa.Boolean(), "0"),
    ):
        op.add_column(table, sa.Column(name, kind, nullable=False, server_default=default))
    op.execute(
        """
        UPDATE account SET
            password_set_at = COALESCE(
                (SELECT MAX(at) FROM audit WHERE subject = account.person
                    AND act IN ('secrets_set', 'password_changed')),
                created_at),
            staff_seen_at = COALESCE(
                (SELECT MAX(seen_at) FROM door_session
                    WHERE door_session.person = account.person AND door = 'desk'),
                created_at)
        WHERE password IS NOT NULL
        """
    )
    op.execute("UPDATE door_session SET on_screen = (desk_of IS NOT NULL)")
