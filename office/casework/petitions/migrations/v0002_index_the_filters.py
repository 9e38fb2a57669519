"""Index the filters."""

from alembic import op


def upgrade() -> None:
    for name in ("place", "body"):
        op.create_index(f"ix_petition_{name}", "petition", [name, f"{name}_order"])
    for name in ("field", "committee", "received"):
        op.create_index(f"ix_petition_{name}", "petition", [name])
