"""The paired displays that may show the command centre's large screen, the wall."""

from sqlalchemy import Column, Table, Text

from db.tables import office

allowed = Table("wall_display", office, Column("display", Text, primary_key=True))
