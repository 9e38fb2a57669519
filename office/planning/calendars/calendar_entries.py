"""Builds calendar entries for sessions, bodies' meetings and entries added by hand.

An outline is the cached summary of a session or meeting; only those are read, so that no journal is
replayed.
"""

from collections.abc import Iterator
from urllib.parse import quote

from sqlalchemy import Connection, func, select

from hub.auth import accounts
from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.kinds import Mark
from hub.meeting.people import Role
from hub.meeting.sitting.lapses import NO_ROLES
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import Timing
from hub.meeting.state.meeting import Sitting
from hub.web.rendering import may_see
from hub.web.requests import PageRequest
from office.kit.calendar_entries import Audience, CalendarEntry, CalendarQuery
from office.kit.changes import version_column
from office.kit.database.records import fetch_all
from office.kit.rights import may
from office.kit.search.sources import joined
from office.planning.calendars.paths import LINES, PATH, home_of
from office.planning.calendars.permissions import KEEP
from office.planning.calendars.rules import DAY, overlaps
from office.planning.calendars.tables import ManualEntry, manual_entries
from office.planning.convening.tables import issues
from office.planning.invitations.calendar_file import event_key
from office.planning.invitations.paths import MEETINGS, OWN
from office.planning.invitations.rules import Reply
from office.planning.invitations.tables import Announcement, announcements, invitations
from office.sessions.meetings.permissions import MANAGERS
from office.sessions.meetings.queries import representatives
from office.sessions.meetings.rules import represented_bodies

ABSENT = (Reply.DECLINED, Reply.SUBSTITUTE)
REPLY_SHAPES = {"none": "wait", "accepted": "done", "declined": "back", "substitute": "again"}
TIMING_SHAPES = {Timing.RUNNING: "doing", Timing.OVERDUE: "wait", Timing.CLOSED: "done"}


class MeetingEntry(CalendarEntry, frozen=True, kw_only=True):
    """A body's meeting, with what only its participants know."""

    invited: bool  # even if the actor has declined
    status: tuple[str, str] | None  # a kind of the macro `state`, and a catalogue key


class VersionedEntry(ManualEntry, frozen=True):
    """An entry with its version, by which calendar apps notice a change."""

    version: int


def calendar_entries(connection: Connection, query: CalendarQuery) -> Iterator[CalendarEntry]:
    names = accounts.names(query.site.auth)
    yield from _sessions(connection, query, names)
    yield from _meetings(connection, query, names)
    yield from _cancelled_meetings(connection, query)
    yield from _manual_entries(connection, query)


def is_invited(entry: CalendarEntry) -> bool:
    """Return whether an entry is the user's own, or a meeting to which they are invited.

    A declined meeting counts, so that it stays on the page and the reply can be changed.
    """
    return entry.mine or (isinstance(entry, MeetingEntry) and entry.invited)


def manual_key(manual: int) -> str:
    return f"line-{manual}"


def dated_sittings(outline: Outline) -> list[Sitting]:
    """Return the sittings that have a day. Without any, the session counts as one sitting."""
    session = outline.session
    whole = Sitting(id="session", title="", starts=session.starts, ends=session.ends)
    return [sitting for sitting in outline.timetable if sitting.starts] or [whole]


def sitting_key(number: int, outline: Outline, sitting: Sitting) -> str:
    suffix = quote(sitting.id, safe="")
    return f"meeting-{number}" if outline.host else f"session-{number}-{suffix}"


def title_of(outline: Outline, sitting: Sitting) -> str:
    return outline.session.name if outline.host else joined(outline.session.name, sitting.title)


def place_of(language: str, outline: Outline) -> str:
    is_online = outline.host and outline.host.online
    return joined(outline.session.venue, text(language, "calendars.online") if is_online else "")


def _sittings(query: CalendarQuery) -> Iterator[tuple[int, Outline, Sitting]]:
    """Yield the sittings within a query's days, each with its session's number and outline."""
    for number, outline in query.site.sessions.schedule().outlines.items():
        if outline.mark is Mark.REHEARSAL:
            continue
        for sitting in dated_sittings(outline):
            if overlaps(sitting.starts, sitting.ends, query.first, query.last):
                yield number, outline, sitting


def _chair(outline: Outline, names: dict[str, str]) -> str:
    chairs = [person for person, roles in outline.roles.items() if Role.PRESIDING in roles]
    return names.get(chairs[0], "") if chairs else ""


def _sessions(
    connection: Connection, query: CalendarQuery, names: dict[str, str]
) -> Iterator[CalendarEntry]:
    plenary = query.site.sessions.schedule().plenary
    sent = connection.execute(select(issues.c.session, issues.c.uid, issues.c.sequence))
    notices = {row.session: row for row in sent}
    for number, outline, sitting in _sittings(query):
        if outline.host:
            continue
        roles = query.roles.get(number, NO_ROLES)
        notice = notices.get(number)
        suffix = quote(sitting.id, safe="")
        yield CalendarEntry(
            key=sitting_key(number, outline, sitting),
            title=title_of(outline, sitting),
            starts=sitting.starts,
            ends=sitting.ends,
            place=place_of(query.language, outline),
            chair=_chair(outline, names),
            attendees=text(query.language, "calendars.delegates") if number in plenary else "",
            uid=f"{notice.uid}-{suffix}" if notice else "",
            sequence=notice.sequence if notice else 0,
            path=f"/office/sessions/{number}",
            own_path=f"/my/convening/{number}" if notice else f"/tablet?session={number}",
            audience=Audience.COUNCIL if number in plenary else Audience.PRIVATE,
            mine=bool(roles) and query.actor.person in outline.roles,
            readable=bool(roles),
            shareable=bool(roles & MANAGERS),
        )


def _meetings(
    connection: Connection, query: CalendarQuery, names: dict[str, str]
) -> Iterator[CalendarEntry]:
    announced = connection.execute(select(announcements.c.session, announcements.c.sequence))
    sequences = {row.session: row.sequence for row in announced}
    invited = select(invitations).filter_by(person=query.actor.person, withdrawn=False)
    replies = {row.session: row.reply for row in connection.execute(invited)}
    timing = query.site.sessions.schedule().timing
    sittings = list(_sittings(query))
    always = {name for _, outline, _ in sittings if outline.host for name in outline.host.invited}
    today = localtime(query.site.now()).date()
    usual = representatives(connection, sorted(always), min(max(query.first, today), query.last))
    for number, outline, sitting in sittings:
        host = outline.host
        if host is None:
            continue
        roles = query.roles.get(number, NO_ROLES)
        bodies = tuple(body.name for body in host.bodies)
        attends = bool(roles - {Role.CLERK}) and replies.get(number) not in ABSENT
        yield MeetingEntry(
            key=sitting_key(number, outline, sitting),
            title=title_of(outline, sitting),
            starts=sitting.starts,
            ends=sitting.ends,
            place=place_of(query.language, outline),
            chair=_chair(outline, names),
            attendees=", ".join((*bodies, *represented_bodies(outline, usual))),
            usual_attendees=", ".join((*bodies, *host.invited)),
            bodies=bodies,
            event=event_key(number),
            sequence=sequences.get(number, 0),
            path=f"{MEETINGS}/{number}",
            own_path=f"{OWN}/{number}" if number in replies else f"/tablet?session={number}",
            mine=attends,
            readable=bool(roles),
            shareable=bool(roles & MANAGERS) and not host.instant,
            invited=bool(roles) and number in replies,
            status=_status(timing.get(number), replies.get(number)) if roles else None,
        )


def _status(timing: Timing | None, reply: str | None) -> tuple[str, str] | None:
    """Return a meeting's `status`: how far it is, or before it begins the user's reply."""
    if timing in TIMING_SHAPES:
        return TIMING_SHAPES[timing], f"invitations.timing_{timing.name.lower()}"
    if reply is None:
        return None
    reply = reply or "none"
    return REPLY_SHAPES[reply], f"invitations.reply_{reply}"


def _cancelled_meetings(connection: Connection, query: CalendarQuery) -> Iterator[CalendarEntry]:
    """Yield the cancelled meetings to which the user was invited.

    Their keys differ from those of meetings, so an earlier choice of audience cannot share them.
    """
    invited = select(invitations.c.session).filter_by(person=query.actor.person, withdrawn=False)
    cancelled = select(announcements).where(
        announcements.c.cancelled,
        announcements.c.session.in_(invited),
        announcements.c.starts >= str(query.first),
        announcements.c.starts < str(query.last + DAY),
    )
    for meeting in fetch_all(connection, Announcement, cancelled):
        yield CalendarEntry(
            key=f"cancelled-{meeting.session}",
            title=meeting.name,
            starts=meeting.starts,
            ends=meeting.ends,
            place=meeting.venue,
            note=meeting.reason,
            cancelled=True,
            event=event_key(meeting.session),
            sequence=meeting.sequence,
            mine=True,
        )


def _manual_entries(connection: Connection, query: CalendarQuery) -> Iterator[CalendarEntry]:
    keeps = may(query.actor, KEEP, None)
    last_day = func.coalesce(manual_entries.c.last_day, manual_entries.c.day)
    in_period = select(manual_entries, version_column(manual_entries)).where(
        manual_entries.c.day <= query.last, last_day >= query.first
    )
    for manual in fetch_all(connection, VersionedEntry, in_period):
        mine = query.actor.person in manual.people
        yield CalendarEntry(
            key=manual_key(manual.id),
            title=manual.title,
            starts=f"{manual.day}T{manual.starts}".removesuffix("T"),
            ends=f"{manual.last_day or manual.day}T{manual.ends}".removesuffix("T"),
            place=manual.place,
            chair=manual.chair,
            attendees=manual.attendees,
            note=manual.note,
            sequence=manual.version if mine else 0,
            path=f"{LINES}/{manual.id}",
            audience=Audience.COUNCIL,
            mine=mine,
            readable=keeps,
            shareable=keeps,
        )


def link_to(request: PageRequest, entry: CalendarEntry) -> str:
    """Return the address of an entry's page that the user may open, or "".

    An entry that was only shared with the user has none.
    """
    paths = [entry.path] if entry.readable and home_of(request) == PATH else []
    if is_invited(entry):
        paths.append(entry.own_path)
    for path in filter(None, paths):
        if may_see(request.site, request.user, path):
            return path
    return ""
