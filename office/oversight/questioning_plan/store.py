"""Reads and writes a session's plan, and lists the proposed topics.

The plan is one row that links a session to the opinion forms on which delegates propose and choose
them.
"""

from datetime import date
from typing import NamedTuple, TypedDict, Unpack

from msgspec import Struct, convert
from sqlalchemy import Connection, select

from office.decisions.opinions.queries import answers_to, inquiries
from office.decisions.opinions.rules import Inquiry, result_of
from office.decisions.opinions.tables import forms
from office.kit.changes import Change
from office.oversight.questioning_plan.tables import plans, proposals
from office.papers.outgoing.series import issuing_units


class PlanColumns(TypedDict, total=False):
    proposal_form: int
    choice_form: int
    applied_form: int
    dossiers: dict[str, str]


class Plan(Struct, frozen=True):
    """A session's row of `plans`, whose columns explain the fields."""

    id: int
    proposal_form: int | None = None
    choice_form: int | None = None
    applied_form: int | None = None
    dossiers: dict[str, str] = {}


class Proposal(NamedTuple):
    author: str
    text: str
    id: int | None = None  # if it came on paper


def get_plan(connection: Connection, session: int) -> Plan:
    """Return a session's plan, or an empty one if none is stored."""
    row = connection.execute(select(plans).filter_by(id=session)).first()
    return convert(row, Plan, from_attributes=True) if row else Plan(session)


def save_plan(tx: Change, session: int, **values: Unpack[PlanColumns]) -> None:
    tx.update_or_insert(plans, {"id": session}, **values)


def standing_form(connection: Connection, id: int | None, today: date) -> Inquiry | None:
    """Return an opinion form unless it was deleted or withdrawn."""
    found = (
        inquiries(connection, today, forms.c.id == id, forms.c.withdrawn_at.is_(None)) if id else []
    )
    return next(iter(found), None)


def list_proposals(connection: Connection, session: int, form: Inquiry | None) -> list[Proposal]:
    """Return the proposals that came on paper, then the remarks in the answers to `form`."""
    query = select(*proposals.c[Proposal._fields]).filter_by(session=session)
    on_paper = [Proposal(*row) for row in connection.execute(query.order_by(proposals.c.id))]
    remarks = result_of(form, answers_to(connection, form)).remarks if form else []
    return [*on_paper, *(Proposal(delegate.label, remark) for delegate, remark in remarks)]


def units_of_kind(connection: Connection, kind: str, today: date) -> dict[int, str]:
    units = (unit for unit in issuing_units(connection).values() if unit.kind == kind)
    return {unit.id: unit.name for unit in units if (unit.last_day or today) >= today}
