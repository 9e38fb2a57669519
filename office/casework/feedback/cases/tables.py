"""Indexes on the cases for a body's list and for what waits at the centre."""

from sqlalchemy import Index

from office.casework.feedback.tables import cases

# A body's views are counted and sorted from this index alone.
Index("ix_cases_work", *cases.c["unit", "state", "proven", "verdict", "done_on"])
Index("ix_cases_last_step", *cases.c["last_step", "state"])
Index("ix_cases_moved", *cases.c["moved_on", "id"])  # for apps that ask what has changed
