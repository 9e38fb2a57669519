"""The years that a clerk has opened by hand."""

from sqlalchemy import Column, Integer, Table

from db.tables import office

years = Table("register_year", office, Column("id", Integer, primary_key=True, autoincrement=False))
