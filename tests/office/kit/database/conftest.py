"""A table with a column of every kind, declared as a slice would."""

from collections.abc import Iterator

import pytest
import sqlalchemy as sa

from db.tables import office


@pytest.fixture
def letters(office_db: sa.Engine) -> Iterator[sa.Table]:
    table = sa.Table(
        "sample_letter",
        office,
        sa.Column("id", sa.Integer, primary_key=True),
        sa.Column("title", sa.Text, unique=True),
        sa.Column("answers", sa.ForeignKey("sample_letter.id")),
        sa.Column("due", sa.Date),
        sa.Column("urgent", sa.Boolean, default=False),
        sa.Column("seal", sa.LargeBinary),
        sa.Column("tags", sa.JSON),
        sqlite_autoincrement=True,
    )
    table.create(office_db)
    yield table
    office.remove(table)
