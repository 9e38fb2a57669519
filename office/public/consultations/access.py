"""Who may open a consultation in the office. The Office runs it, and its drafter answers."""

from sqlalchemy import ColumnElement, Connection

from hub.web.requests import PageRequest
from office.kit.formats import parse_id
from office.kit.lists.listing import all_of
from office.kit.rights import INSIDE, OUTSIDE, Policy, actor_of, permitted
from office.kit.roles import ORGANIZERS
from office.kit.shortcuts import or_404
from office.public.consultations import queries
from office.public.consultations.queries import Consultation
from office.public.consultations.tables import consultations

PATH = "/office/consultations"
ANSWER = Policy(all=ORGANIZERS, unit=INSIDE | OUTSIDE)


def is_organizer(request: PageRequest) -> bool:
    return bool(request.user.roles & ORGANIZERS)


def visible(request: PageRequest) -> ColumnElement[bool]:
    """Return the condition for the consultations that the user may open.

    A drafter sees a consultation only while the public does.
    """
    may_answer = permitted(actor_of(request), ANSWER, consultations)
    return may_answer if is_organizer(request) else all_of(may_answer, queries.SHOWN)


def get_consultation(connection: Connection, request: PageRequest) -> Consultation:
    """Return the consultation in the path, or raise NotFound if the user may not open it."""
    return or_404(queries.get(connection, parse_id(request.path["id"]), visible(request)))
