"""The years whose beginning a clerk has confirmed, so that the clock's date is believed."""

from sqlalchemy import Column, Integer, Table

from db.tables import office

years = Table("register_year", office, Column("id", Integer, primary_key=True, autoincrement=False))
