"""Issuing versions: to whom, and how long a tablet may keep them. Both can be changed later."""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.state.host_state import BodyKind
from office.documents.access import APPROVERS, GUESTS, MEMBERS
from office.documents.dossiers import paths
from office.documents.dossiers.actions import chosen_ids, selected_versions
from office.documents.dossiers.audience import by_group
from office.documents.dossiers.context import render_page
from office.documents.dossiers.folders import (
    folders_of,
    papers_in,
    recipients_by_document,
    version_status,
)
from office.documents.dossiers.rules import VersionStatus
from office.documents.dossiers.vote_warnings import vote_warnings
from office.documents.operations import address, issue
from office.documents.rules import Offline, State
from office.documents.tables import documents
from office.kit.acts import run_idempotent
from office.meetings.queries import list_bodies
from office.session.access import get_session, require_unchanged

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.meeting.people import Person
    from hub.meeting.state.meeting import Meeting
    from hub.web.requests import PageRequest
    from office.documents.dossiers.folders import Paper, Version
    from office.kit.changes import Change
    from office.session.access import SessionContext

KEEP = "keep"  # offered where the documents differ, so that none goes to more people by a slip
DELEGATES = "delegates"  # the circle of all of them
UNFIT = (VersionStatus.WORKING, VersionStatus.FAILED, VersionStatus.WITHDRAWN)
FIELDS = 2000  # a box for each person


class Circle(NamedTuple):
    """People whom one tick chooses, across the delegate groups."""

    name: str
    people: set[str]


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    context = get_session(request)
    with request.site.office.connect() as connection:
        rows = _issuable(connection, request, context)
        named = recipients_by_document(connection, rows)
        circles = _circles(connection, request, context.meeting)
        papers = papers_in(folders_of(connection, request, context))
    chosen = {row.document for row in rows}
    needed = [paper for paper in papers if paper.for_voters and paper.latest.document in chosen]
    left_out = max((paper.left_out for paper in needed), default=0)
    usual = _as_they_are(rows, named)
    proposed = dict(usual)
    if "widen" in request.query:
        proposed |= _widened(context.meeting, needed)
    elif left_out and any(row.state != State.ISSUED for row in rows):
        proposed["to"] = []  # neither the few nor everybody gets a new version by a slip
    values = {
        "rows": rows,
        "fresh_rows": [row for row in rows if row.state != State.ISSUED],
        "unapproved": _unapproved(rows),
        "votes": vote_warnings(context.meeting, rows),
        "left": len(chosen_ids(request)) - len(rows),
        "seen": _seen(rows, named),
        "usual": usual,
        "typed": request.form_lists if refusal else proposed,
        "for_voters": bool(needed),
        "left_out": left_out,
        "circles": circles,
        "groups": by_group(context.meeting, _addressable(context.meeting)),
        "back": (request.query | request.form).get("back", ""),
    }
    return render_page(request, "issue", context.roles, held=context, refusal=refusal, **values)


def send(request: PageRequest) -> Response:
    context = get_session(request)
    try:
        count = run_idempotent(request, lambda tx: _issue(tx, request, context))
    except UserError as error:
        return index(request, error)
    back = paths.back_path(context.number, request.form.get("back"))
    return request.redirect(
        paths.after(back, "issue", count) if count else paths.after(back, "saved")
    )


def _issue(tx: Change, request: PageRequest, context: SessionContext) -> int:
    rows, to = _issuable(tx.connection, request, context), request.form.get("to")
    require_unchanged(request, _seen(rows, recipients_by_document(tx.connection, rows)))
    if to is None:
        raise UserError("dossiers.choose_recipients")
    if to not in (KEEP, "all", "named") or request.form.get("offline") not in (KEEP, *Offline):
        raise UserError("doors.form_expired")
    people = _checked_values(tx.connection, request, context.meeting) if to == "named" else None
    if _unapproved(rows) and not (context.roles & APPROVERS or "vouched" in request.form):
        raise UserError("dossiers.unapproved")
    # The vote may have opened after the form was shown.
    voting = any(warning.stage == "open" for warning in vote_warnings(context.meeting, rows))
    if voting and "during_vote" not in request.form:
        raise UserError("dossiers.vote_unconfirmed")
    for row in rows:
        if to != KEEP:
            address(tx, row.document, people)
        if request.form["offline"] != KEEP:
            tx.update(documents, row.document, offline=request.form["offline"])
        issue(tx, row.id)
    return sum(row.state != State.ISSUED for row in rows)


def _issuable(
    connection: Connection, request: PageRequest, context: SessionContext
) -> list[Version]:
    rows = [
        row
        for row in selected_versions(connection, request, context)
        if version_status(row) not in UNFIT
    ]
    if not rows:
        raise UserError("dossiers.none_issuable")
    return rows


def _unapproved(rows: list[Version]) -> int:
    return sum(row.state in (State.DRAFT, State.SUBMITTED) for row in rows)


def _seen(rows: list[Version], named: dict[int, set[str]]) -> list[object]:
    """Return what must not change while the form is open. An approval meanwhile does no harm."""
    return [(row.id, row.returned, row.offline, sorted(named[row.document])) for row in rows]


def _as_they_are(rows: list[Version], named: dict[int, set[str]]) -> dict[str, Collection[str]]:
    """Return the form's values for changing nothing."""
    people, *others = {frozenset(named[row.document]) for row in rows}
    offline, *differing = {row.offline for row in rows}
    to = KEEP if others else "named" if people else "all"
    return {
        "to": [to],
        "person": () if others else people,
        "offline": [KEEP if differing else offline],
    }


def _widened(meeting: Meeting, papers: list[Paper]) -> dict[str, Collection[str]]:
    """Propose everybody. What went to most delegates by name was kept from guests, and stays so."""
    half = sum(person.mandate for person in meeting.people.values()) / 2
    if any(not paper.latest.to_all and paper.left_out < half for paper in papers):
        return {"to": ["named"], "circle": [DELEGATES]}
    return {"to": ["all"]}


def _addressable(meeting: Meeting) -> list[Person]:
    return [person for person in meeting.people.values() if {*person.roles} & (MEMBERS | GUESTS)]


def _circles(connection: Connection, request: PageRequest, meeting: Meeting) -> dict[str, Circle]:
    """Return all delegates, the Standing Committee and each committee, as far as they attend."""
    listed = _addressable(meeting)
    delegates = {person.id for person in listed if person.mandate}
    circles = {DELEGATES: Circle(text(request.user.language, "dossiers.to_delegates"), delegates)}
    for key, body in list_bodies(connection, request.today).items():
        if body.kind in (BodyKind.STANDING, BodyKind.COMMITTEE):
            circles[key] = Circle(body.name, {person.id for person in listed} & {*body.members})
    return {key: circle for key, circle in circles.items() if circle.people}


def _checked_values(connection: Connection, request: PageRequest, meeting: Meeting) -> set[str]:
    groups, people = request.form_lists.get("group", ()), {*request.form_lists.get("person", ())}
    for key, circle in _circles(connection, request, meeting).items():
        if key in request.form_lists.get("circle", ()):
            people |= circle.people
    ticked = {
        person.id
        for person in _addressable(meeting)
        if person.id in people or person.group in groups
    }
    if not ticked:
        raise UserError("dossiers.nobody_chosen")
    return ticked
