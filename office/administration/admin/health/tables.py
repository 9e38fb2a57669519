"""The problems that hubs currently see. The table is not logged."""

from typing import Any

from sqlalchemy import JSON, BigInteger, Column, Table, Text

from db.tables import office
from office.kit.database.records import Record

health_problem = Table(
    "health_problem",
    office,
    Column("id", Text, primary_key=True),  # the check and the finding's code
    Column("name", Text, nullable=False),  # of the check
    Column("finding", JSON, nullable=False),
    Column("hub", Text, nullable=False),  # that saw it last
    Column("seen_at", BigInteger, nullable=False),
)


class HealthProblem(Record, frozen=True):
    stored_in = health_problem

    id: str
    name: str
    finding: dict[str, Any]  # the fields of a `Finding`
    hub: str
    seen_at: int
