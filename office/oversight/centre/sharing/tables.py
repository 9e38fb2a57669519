"""A commune's consent to share its totals with the province, in at most one row.

The change log says who gave it.
"""

from sqlalchemy import Column, Integer, Table

from db.tables import office
from office.kit.derived_columns import text_column

consent = Table(
    "sharing_consent",
    office,
    Column("id", Integer, primary_key=True),
    text_column("superior"),  # the identifier of the council that it was given to
    text_column("totals"),  # their names, with spaces between
    sqlite_autoincrement=True,
)
