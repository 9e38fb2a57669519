"""The list of a person's meetings, and a meeting's own page."""

from datetime import datetime
from typing import Any

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.meeting.conditions import has_begun
from hub.meeting.sitting.outline import Outline, outline_of
from hub.meeting.sitting.schedule import Timing
from hub.meeting.state.host_state import Host
from hub.meeting.state.meeting import Meeting
from hub.web.access import DESK, TABLET
from hub.web.requests import PageRequest
from office.council.roster.contacts import load_contacts
from office.kit.changes import change
from office.kit.hooks import Slot
from office.kit.paging import Paginator
from office.kit.registry import load_sections
from office.kit.rendering import render
from office.kit.roles import ORGANIZERS
from office.kit.session_menu import session_entries
from office.planning.invitations import queries
from office.planning.invitations.access import get_meeting, get_unopened
from office.planning.invitations.clashes import find_clashes
from office.planning.invitations.notifications import announce, differs
from office.planning.invitations.operations import load_meetings
from office.planning.invitations.paths import MEETINGS
from office.planning.invitations.reply_views import describe
from office.planning.invitations.rules import Reply
from office.planning.invitations.tables import announcements, invitations, mails
from office.sessions.documents.access import findable, reader_of
from office.sessions.documents.appraised import unreadable_items
from office.sessions.documents.dossiers.paths import issue_path, item_path
from office.sessions.documents.intake.queue import TROUBLE, arriving_uploads, count_by_stage
from office.sessions.documents.intake.tables import Stage
from office.sessions.meetings.operations import SITTING, draft_of, host_of, update_meeting
from office.sessions.meetings.permissions import known_meetings, may_manage, organized_bodies
from office.sessions.meetings.queries import list_bodies, representatives
from office.sessions.meetings.rules import GUEST_ROLES, represented_bodies, without_substitutes
from office.sessions.session.access import SessionContext


def index(request: PageRequest) -> Response:
    return render(
        request,
        "invitations/list.html",
        **_listing(request),
        organizes=bool(organized_bodies(request)),
    )


def _listing(request: PageRequest) -> dict[str, Any]:
    timing = request.site.sessions.schedule().timing
    past = request.query.get("view") == "past"
    chosen = request.query.get("body", "")
    bodies: dict[str, str] = {}
    rows = []
    for number, outline in known_meetings(request).items():
        hosts = {body.key: body.name for body in (outline.host or Host()).bodies}
        bodies |= hosts
        if (timing[number] > Timing.UPCOMING) == past and (not chosen or chosen in hosts):
            rows.append((number, outline, timing[number].name.lower()))
    paginator = Paginator(request, len(rows))
    is_ahead = (
        invitations.c.person == request.session.person,
        ~invitations.c.withdrawn,
        announcements.c.starts >= str(request.today),
    )
    invited = {row.session: row for row in queries.list_invitations(request.db, *is_ahead)}
    return {
        "rows": paginator.slice(rows),
        "paginator": paginator,
        "view": "past" if past else "ahead",
        "body": chosen,
        "bodies": bodies,
        "invited": invited,
        "cancelled": "cancelled" in request.query,
    }


def detail(request: PageRequest) -> Response:
    """Show a meeting with its invitees' replies, and to its managers what is left to prepare."""
    context = get_meeting(request)
    manages = may_manage(request, context.number)
    values = describe(request, context, findable(reader_of(request)))
    values["announcement"] = queries.get_announcement(request.db, context.number)
    values["invited"] = queries.invitations_to(request.db, context.number)
    if manages:
        values |= _progress(request.db, context.number)
        values["unreadable"] = unreadable_items(request.db, context.number, context.meeting)
    if manages and not (has_begun(context.meeting) or host_of(context.meeting).instant):
        values |= _preparation(request, context, values)
    return render(
        request,
        "invitations/meeting.html",
        **values,
        manages=manages,
        is_guest=context.roles <= GUEST_ROLES,
        has_desk=bool(context.roles & DESK),
        has_tablet=bool(context.roles & TABLET),
        invitees=queries.invitees(context.meeting),
        issue_path=issue_path,
        item_path=item_path,
        sees_phones=bool(request.user.roles & ORGANIZERS),
        pages=session_entries(request, context.number),
        sections=load_sections(request, Slot.MEETING, f"session:{context.number}"),
    )


def _progress(connection: Connection, number: int) -> dict[str, Any]:
    """Return the counts of uploads still being read or reviewed, mail failures, and contacts."""
    stages = count_by_stage(connection, number)
    query = select(mails).join(invitations).filter_by(session=number).order_by(mails.c.id)
    return {
        "reading": stages[Stage.READING] + len(arriving_uploads(connection, number)),
        "in_intake": sum(stages[stage] for stage in (Stage.REVIEW, *TROUBLE)),
        "failures": {row.link: row.failure for row in connection.execute(query)},
        "contacts": load_contacts(connection),
    }


def _preparation(
    request: PageRequest, context: SessionContext, values: dict[str, Any]
) -> dict[str, Any]:
    """Return what an organizer should check: clashes, absences and outdated invitations."""
    meeting = context.meeting
    invited = {
        key: invitation for key, invitation in values["invited"].items() if not invitation.withdrawn
    }
    absent = {
        key for key, invitation in invited.items() if invitation.reply not in ("", Reply.ACCEPTED)
    }
    expected = [person for person in meeting.people.values() if person.id not in absent]
    sitting = meeting.sittings[SITTING]
    clashes = find_clashes(
        request, host_of(meeting), sitting, meeting.session.venue, expected, [context.number]
    )
    outline = request.site.sessions.schedule().outlines[context.number]
    return {
        "warnings": list(clashes),
        "unrepresented": _unrepresented(request, meeting),
        "chair_absent": draft_of(meeting).chair in absent,
        "outdated": invited.keys() != set(queries.invitees(meeting))
        or differs(values["announcement"], meeting)
        or members_changed(request, outline),
    }


def _unrepresented(request: PageRequest, meeting: Meeting) -> list[str]:
    """Return the bodies that are always invited, but of which nobody is on the list."""
    names = host_of(meeting).invited
    usual = representatives(request.db, names, draft_of(meeting).starts.date())
    represented = represented_bodies(outline_of(meeting), usual)
    return [name for name in names if name not in represented]


def members_changed(request: PageRequest, outline: Outline) -> bool:
    """Say whether the posts or rules for a meeting's day have changed since it was planned."""
    day = datetime.fromisoformat(outline.timetable[0].starts).date()
    bodies = list_bodies(request.db, day)
    return any(bodies.get(body.key) != body for body in (outline.host or Host()).bodies)


def refresh(request: PageRequest) -> Response:
    """Reload the members of a meeting and of its later repeats, and invite those who are new."""
    first = get_unopened(request).number
    numbers = [first, *(row.session for row in queries.later_in_series(request, first))]
    for number, meeting in load_meetings(request, numbers).items():
        has_moved = queries.has_moved(request.db, number, meeting)
        guests = {"guests": without_substitutes(draft_of(meeting).guests)} if has_moved else {}
        update_meeting(request.site, request.session.person, number, after=meeting.number, **guests)
    meetings = load_meetings(request, numbers)
    with change(request.site.office, request.acting_user, request.now) as tx:
        announce(tx, request.site, meetings, {})
    return request.redirect(f"{MEETINGS}/{first}?saved")
