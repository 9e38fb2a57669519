"""Choose signers and annexes, and know what rests on a closed sitting."""

import sqlalchemy as sa
from alembic import op


def upgrade() -> None:
    for name in ("signer", "capacity"):
        op.add_column("resolution", sa.Column(name, sa.Text(), nullable=True))
    for name in ("closed", "withheld"):
        op.add_column("resolution", sa.Column(name, sa.Boolean, server_default="0", nullable=False))
    annexes = sa.Column("annexes", sa.JSON(none_as_null=True), nullable=True)
    op.add_column("resolution_text", annexes)
