"""Each imported item's appraiser, submitter and type, which a session's journal cannot hold.

Changes to this table are not written to the office's change log.
"""

from sqlalchemy import Column, Integer, Table, Text

from db.tables import office
from office.kit.derived_columns import text_columns

appraisers = Table(
    "imported_appraiser",
    office,
    Column("session", Integer, primary_key=True, autoincrement=False),
    Column("item", Text, primary_key=True),
    *text_columns("appraiser", "submitter", "type"),  # as they were written
)
