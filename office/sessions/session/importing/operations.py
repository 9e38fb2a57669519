"""Lists the sessions that an import can use, and stores a plan as a session."""

import logging

from msgspec.structs import replace
from sqlalchemy.exc import SQLAlchemyError
from starlette.responses import Response

from db.engine import write
from hub.auth import accounts
from hub.auth.audit import AuditAction, record_audit
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.session import Plan, PlanSession
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest
from office.council.roster.queries import roster_spans
from office.kit.rendering import render
from office.kit.roles import ORGANIZERS
from office.sessions.session.access import (
    SessionContext,
    accessible_sessions,
    command_context,
    command_id,
    get_session_by_number,
    run_commands,
)
from office.sessions.session.clerks import office_clerks, with_clerks, with_lasting_staff
from office.sessions.session.importing.differences import changes_nothing
from office.sessions.session.importing.placement import NO_ROSTER, RosterDays
from office.sessions.session.settings.following import apply_rules
from office.sessions.session.settings.store import get_or_create_council_rules

log = logging.getLogger(__name__)


def store(request: PageRequest, plan: Plan, target: SessionContext | None, file: str) -> int:
    """Store a plan as a new session or in place of one; return its number."""
    if target is None and (clerk := office_clerks(request).get(request.session.person)):
        plan = replace(plan, people=with_clerks(plan.people, [clerk]))
    if target is None:
        number = _create(request, plan)
    elif changes_nothing(target.meeting, plan):
        return target.number
    else:
        number = target.number
        run_commands(request, target, PlanSession(plan=plan))
    with write(request.site.auth.engine) as connection:
        record_audit(
            connection,
            AuditAction.SESSION_STORED,
            request.acting_user,
            f"session-{number}",
            request.now,
            file=file[:100],
        )
    return number


def after_storing(request: PageRequest, number: int, path: str) -> Response:
    person, site = request.session.person, request.site
    standing = accounts.standing_roles(site.auth, person)
    if site.sessions.schedule().roles_in(person, number, standing) & ORGANIZERS:
        return request.redirect(path)
    return render(request, "importing/handed_over.html")


def _create(request: PageRequest, plan: Plan) -> int:
    rules = get_or_create_council_rules(request)
    command = PlanSession(plan=replace(plan, settings=rules.settings, rules=rules.rules))
    number = request.site.sessions.make(command_context(request), command, command_id(request))
    if rules.citations:  # a plan has no place for them
        apply_rules(request.site, number, rules)
    return number


def mark_plan(request: PageRequest, plan: Plan) -> Plan:
    """Return the plan marked as a demonstration or rehearsal, if any stored session is one."""
    outlines = request.site.sessions.outlines().values()
    mark = next((outline.mark for outline in outlines if outline.mark), None)
    return replace(plan, mark=mark)


def council_session(request: PageRequest) -> Meeting | None:
    number = request.site.sessions.schedule().council
    if number is None:
        return None
    return with_lasting_staff(request, number, request.site.sessions.meeting(number))


def lender_session(request: PageRequest, number: int) -> Meeting:
    """Return a session whose people a new list takes. The user must be able to open it."""
    return with_lasting_staff(request, number, get_session_by_number(request, number).meeting)


def roster_days(request: PageRequest) -> RosterDays:
    """Return the ranges of days that have a roster.

    Return no days if the office's database fails, so that a session can still be made.
    """
    try:
        return RosterDays(roster_spans(request.db), request.today)
    except SQLAlchemyError:
        log.warning("the roster could not be read")
        return NO_ROSTER


def open_to(request: PageRequest) -> dict[int, Outline]:
    outlines = request.site.sessions.outlines()
    return {
        number: outlines[number]
        for number in sorted(accessible_sessions(request, outlines), reverse=True)
    }
