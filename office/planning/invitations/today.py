"""Today's meetings, invitations to answer, and what an organizer must still do."""

from collections.abc import Iterator
from datetime import datetime, timedelta

from sqlalchemy import func, select

from hub.catalogue import text
from hub.meeting.sitting.outline import Outline
from hub.meeting.sitting.schedule import Timing, first_day
from hub.web.requests import PageRequest
from office.kit.today import Todo
from office.planning.invitations.calendar_file import format_place
from office.planning.invitations.paths import MEETINGS, OWN
from office.planning.invitations.queries import list_invitations
from office.planning.invitations.rules import MONTH, Reply
from office.planning.invitations.tables import announcements, invitations
from office.planning.invitations.views import members_changed
from office.sessions.meetings.permissions import known_meetings, may_manage

SOON = timedelta(days=7)


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield the user's meetings of today, their unanswered invitations and an organizer's work."""
    timing = request.site.sessions.schedule().timing
    ahead = {
        number: outline
        for number, outline in known_meetings(request).items()
        if timing[number] <= Timing.UPCOMING
    }
    if not ahead:
        return
    person = request.session.person
    rows = list_invitations(
        request.db, invitations.c.session.in_(ahead), invitations.c.person == person
    )
    invited = {invitation.session: invitation for invitation in rows if not invitation.withdrawn}
    seen_series = set()
    for number, outline in ahead.items():
        invitation = invited.get(number)
        organizes = bool(outline.host and outline.host.organizer == person)
        if outline.begun or first_day(outline) == str(request.today):
            if organizes or (invitation and invitation.reply in ("", Reply.ACCEPTED)):
                base = MEETINGS if may_manage(request, number) else OWN
                yield _todo(request, outline, "meeting", f"{base}/{number}")
        elif (
            invitation and (invitation.series or number) not in seen_series
        ):  # only a series' next meeting asks
            seen_series.add(invitation.series or number)
            if not (invitation.reply or organizes):
                yield _todo(request, outline, "reply", f"{OWN}/{number}")
        if organizes and not outline.begun and first_day(outline) <= str(request.today + SOON):
            yield from _for_organizer(request, number, outline)


def _for_organizer(request: PageRequest, number: int, outline: Outline) -> Iterator[Todo]:
    """Yield to-dos if the members have changed, replies are missing, or the series ends here."""
    rows = list_invitations(request.db, invitations.c.session == number, ~invitations.c.withdrawn)
    if not rows:
        return
    series = rows[0].series or 0
    last = request.db.scalar(select(func.max(announcements.c.session)).filter_by(series=series))
    path = f"{MEETINGS}/{number}"
    if members_changed(request, outline):
        yield _todo(request, outline, "outdated", path)
    if unanswered := sum(
        not invitation.reply and invitation.person != request.session.person for invitation in rows
    ):
        yield _todo(request, outline, "silent", path, unanswered)
    if last == number and not _meets_later(request, outline):
        yield _todo(request, outline, "extend", f"{MEETINGS}/new?like={number}")


def _meets_later(request: PageRequest, outline: Outline) -> bool:
    """Return whether a later meeting has the same name, apart from its month."""
    name = MONTH.sub("", outline.session.name)
    return any(
        MONTH.sub("", other.session.name) == name and first_day(other) > first_day(outline)
        for other in known_meetings(request).values()
    )


def _todo(request: PageRequest, outline: Outline, kind: str, path: str, count: int = 0) -> Todo:
    """Return a to-do at the meeting's hour. `kind` chooses its text; "silent" is missing
    replies.
    """
    language = request.user.language
    sitting = outline.timetable[0]
    starts = datetime.fromisoformat(sitting.starts)
    return Todo(
        title=text(language, f"invitations.todo_{kind}", name=outline.session.name, count=count),
        detail=format_place(language, outline.session.venue, outline.host and outline.host.online),
        path=path,
        act=text(language, "invitations.answer" if kind == "reply" else "invitations.open"),
        due=starts.date(),
        hour=starts.time(),
        appointment=True,
        until=datetime.fromisoformat(sitting.ends).time(),
        waiting=kind == "silent",
    )
