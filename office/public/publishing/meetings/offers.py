"""The meetings and days of reception that the office can publish."""

from datetime import timedelta

from sqlalchemy import Connection

from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from office.casework.letters.reception.schedule import list_days
from office.casework.letters.reception.tables import ReceptionDay, days
from office.casework.petitions.meetings import store
from office.casework.petitions.meetings.rules import Stage
from office.casework.petitions.meetings.store import MeetingWithGroup
from office.casework.petitions.tables import meetings
from office.kit.search.sources import joined
from office.kit.tabular.cells import format_value
from office.public.publishing.editions import EditionDraft
from office.public.publishing.kinds import Kind, make_offers
from office.public.publishing.meetings.public import MEETINGS, Meeting, upcoming_meetings
from office.public.publishing.sessions.public import delegate_key

AHEAD = timedelta(days=92)  # a series of reception days may fill a year


def planned_meetings(connection: Connection, now: int) -> list[Meeting]:
    """Return the meetings that can be published, as the office's plan has them now.

    They are the settled ones of the next three months, and the coming ones that are public already.
    """
    today = localtime(now).date()
    shown = {meeting.key for meeting in upcoming_meetings(connection, now)}
    rows = store.list_meetings(connection, meetings.c.day >= today)
    results = [
        (_from_voter_meeting(row), row.state != Stage.PLANNED or not row.commune) for row in rows
    ]
    results += [
        (_from_reception_day(row), True) for row in list_days(connection, days.c.day >= today)
    ]
    offered = (
        meeting
        for meeting, settled in results
        if meeting.key in shown
        or (settled and not meeting.cancelled and meeting.day <= today + AHEAD)
    )
    return sorted(offered, key=lambda meeting: (meeting.day, meeting.starts))


def draft_of(meeting: Meeting) -> EditionDraft:
    title = joined(meeting.title, f"{meeting.starts} {format_value(meeting.day)}")
    return EditionDraft(title=title, day=meeting.day, content=meeting)


def _from_voter_meeting(meeting: MeetingWithGroup) -> Meeting:
    return Meeting(
        key=f"voters-{meeting.id}",
        kind="voters",
        title=store.title_of(LANGUAGES[0], meeting),
        day=meeting.day,
        starts=meeting.hour,
        ends=meeting.ends,
        venue=meeting.venue,
        place=meeting.place,
        online=meeting.online,
        group=meeting.group or "",
        hosts=meeting.delegates,
        cancelled=meeting.state in (Stage.CANCELLED, Stage.DECLINED),
    )


def _from_reception_day(reception: ReceptionDay) -> Meeting:
    return Meeting(
        key=f"reception-{reception.id}",
        kind="reception",
        title=text(LANGUAGES[0], "reception.title"),
        day=reception.day,
        starts=reception.starts,
        ends=reception.ends,
        venue=reception.place,
        hosts=reception.host,
        delegate=delegate_key(reception.person),
        cancelled=reception.cancelled,
    )


offers = make_offers(
    lambda connection, request: planned_meetings(connection, request.now), draft_of
)
KIND = Kind(MEETINGS, "delegates.meet", offers, preview="publishing/meeting.html")
