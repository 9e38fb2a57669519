"""The council's profile and its portal's look: one row, or none until something is saved.

Its migrations are in `office/public/publishing/look/`.
"""

from sqlalchemy import Boolean, Column, Date, ForeignKey, Integer, Table, Text

from db.tables import office
from office.kit.derived_columns import text_columns
from office.kit.files.tables import files

looks = Table(
    "portal_look",
    office,
    Column("id", Integer, primary_key=True),
    *text_columns("name", "title", "name_en", "title_en", "address", "phone", "email"),
    Column("small", Boolean, nullable=False),
    Column("emblem", ForeignKey(files.c.digest), index=True),
    *text_columns("works", "lacks", "help", "tested_by"),
    Column("tested_on", Date),
    *(Column(name, Text) for name in ("level", "place", "venue")),
    Column("modules_off", Text),  # names, separated by spaces
    Column("modules_chosen", Boolean),  # by hand, so a change of level leaves them alone
    Column("responsible", Text, nullable=False, server_default=""),  # for the portal
    Column("data_protection", Text, nullable=False, server_default=""),
    sqlite_autoincrement=True,
)
