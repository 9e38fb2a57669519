"""The form that issues versions, which releases them to their readers.

It also sets who receives them and how long tablets may keep offline copies. Both can be changed
later. `named` holds the recipients of each document that is not for everybody.
"""

from collections.abc import Collection
from typing import NamedTuple

from sqlalchemy import Connection
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.people import Person
from hub.meeting.sitting.closed import sits_in_private
from hub.meeting.sitting.closed_business import closed_business, every_period
from hub.meeting.state.host_state import BodyKind
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.sessions.documents.access import APPROVERS, GUESTS, MEMBERS
from office.sessions.documents.dossiers import paths
from office.sessions.documents.dossiers.actions import chosen_ids, selected_versions
from office.sessions.documents.dossiers.audience import by_group
from office.sessions.documents.dossiers.context import render_page
from office.sessions.documents.dossiers.folders import (
    DossierVersion,
    FiledDocument,
    documents_in,
    folders_of,
    recipients_by_document,
    version_status,
)
from office.sessions.documents.dossiers.rules import VersionStatus
from office.sessions.documents.dossiers.vote_warnings import vote_warnings
from office.sessions.documents.operations import address, issue
from office.sessions.documents.rules import Offline, State
from office.sessions.documents.tables import documents
from office.sessions.meetings.queries import list_bodies
from office.sessions.session.access import SessionContext, get_session, require_unchanged

KEEP = "keep"  # offered where the documents differ, so that none goes to more people by a slip
DELEGATES = "delegates"  # the key of the circle of all delegates
NOT_ISSUABLE = (VersionStatus.WORKING, VersionStatus.FAILED, VersionStatus.WITHDRAWN)
FIELDS = 2000  # a box for each person


class Circle(NamedTuple):
    name: str
    people: set[str]


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    context = get_session(request)
    issuable = _issuable(request.db, request, context)
    named = recipients_by_document(request.db, issuable)
    circles = _circles(request.db, request, context.meeting)
    filed = documents_in(folders_of(request.db, request, context))
    chosen = {version.document for version in issuable}
    needed = [
        document for document in filed if document.for_voters and document.latest.document in chosen
    ]
    left_out = max((document.left_out for document in needed), default=0)
    current = _current_values(issuable, named)
    proposed = dict(current)
    if "widen" in request.query:
        proposed |= _widened_values(context.meeting, needed)
    elif left_out and any(version.state != State.ISSUED for version in issuable):
        proposed["to"] = []  # neither the few nor everybody gets a new version by a slip
    values = {
        "rows": issuable,
        "fresh_rows": [version for version in issuable if version.state != State.ISSUED],
        "unapproved": _count_unapproved(issuable),
        "votes": vote_warnings(context.meeting, issuable),
        "is_closed": _is_closed(context.meeting, issuable),
        "left": len(chosen_ids(request)) - len(issuable),
        "seen": _watched_state(issuable, named),
        "usual": current,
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
    issuable, to = _issuable(tx.connection, request, context), request.form.get("to")
    require_unchanged(
        request, _watched_state(issuable, recipients_by_document(tx.connection, issuable))
    )
    if to is None:
        raise UserError("dossiers.choose_recipients")
    if to not in (KEEP, "all", "named") or request.form.get("offline") not in (KEEP, *Offline):
        raise UserError("doors.form_expired")
    people = _chosen_recipients(tx.connection, request, context.meeting) if to == "named" else None
    may_skip_approval = context.roles & APPROVERS or "vouched" in request.form
    if _count_unapproved(issuable) and not may_skip_approval:
        raise UserError("dossiers.unapproved")
    # The vote may have opened after the form was shown.
    voting = any(warning.stage == "open" for warning in vote_warnings(context.meeting, issuable))
    if voting and "during_vote" not in request.form:
        raise UserError("dossiers.vote_unconfirmed")
    for version in issuable:
        if to != KEEP:
            address(tx, version.document, people)
        if request.form["offline"] != KEEP:
            tx.update(documents, version.document, offline=request.form["offline"])
        issue(tx, version.id)
    return sum(version.state != State.ISSUED for version in issuable)


def _issuable(
    connection: Connection, request: PageRequest, context: SessionContext
) -> list[DossierVersion]:
    """Return the chosen versions that can be issued. Raise UserError if there is none."""
    issuable = [
        version
        for version in selected_versions(connection, request, context)
        if version_status(version) not in NOT_ISSUABLE
    ]
    if not issuable:
        raise UserError("dossiers.none_issuable")
    return issuable


def _is_closed(meeting: Meeting, issuable: list[DossierVersion]) -> bool:
    closed = closed_business(meeting, every_period(meeting)).items
    return sits_in_private(meeting) or any(version.item in closed for version in issuable)


def _count_unapproved(issuable: list[DossierVersion]) -> int:
    return sum(version.state in (State.DRAFT, State.SUBMITTED) for version in issuable)


def _watched_state(issuable: list[DossierVersion], named: dict[int, set[str]]) -> list[object]:
    """Return what must not change while the form is open. An approval meanwhile does no harm."""
    return [
        (version.id, version.returned, version.offline, sorted(named[version.document]))
        for version in issuable
    ]


def _current_values(
    issuable: list[DossierVersion], named: dict[int, set[str]]
) -> dict[str, Collection[str]]:
    people, *others = {frozenset(named[version.document]) for version in issuable}
    offline, *differing = {version.offline for version in issuable}
    to = KEEP if others else "named" if people else "all"
    return {
        "to": [to],
        "person": () if others else people,
        "offline": [KEEP if differing else offline],
    }


def _widened_values(meeting: Meeting, filed: list[FiledDocument]) -> dict[str, Collection[str]]:
    """Return form values that propose everybody as recipients.

    If a document went to most delegates by name, it was kept from guests, so only all delegates are
    proposed.
    """
    half = sum(person.mandate for person in meeting.people.values()) / 2
    if any(not document.latest.to_all and document.left_out < half for document in filed):
        return {"to": ["named"], "circle": [DELEGATES]}
    return {"to": ["all"]}


def _addressable(meeting: Meeting) -> list[Person]:
    return [person for person in meeting.people.values() if {*person.roles} & (MEMBERS | GUESTS)]


def _circles(connection: Connection, request: PageRequest, meeting: Meeting) -> dict[str, Circle]:
    listed = _addressable(meeting)
    delegates = {person.id for person in listed if person.mandate}
    circles = {DELEGATES: Circle(text(request.user.language, "dossiers.to_delegates"), delegates)}
    for key, body in list_bodies(connection, request.today).items():
        if body.kind in (BodyKind.STANDING, BodyKind.COMMITTEE):
            circles[key] = Circle(body.name, {person.id for person in listed} & {*body.members})
    return {key: circle for key, circle in circles.items() if circle.people}


def _chosen_recipients(connection: Connection, request: PageRequest, meeting: Meeting) -> set[str]:
    """Return the people whom the form chooses by name, group or circle. There must be one."""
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
