"""Writes a meeting as a calendar event, with the same UID in invitations and subscriptions."""

from collections.abc import Sequence

from sqlalchemy import Engine

from hub.catalogue import text
from hub.settings import Settings
from office.invitations.paths import OWN
from office.invitations.queries import InvitationDetails
from office.kit.calendar_ids import CalendarIds
from office.kit.ical import Appointment, build_calendar


def event_key(number: int) -> str:
    """Return the event's key. Its SEQUENCE is in `tables.announcements`, and 0 without a row."""
    return f"meeting-{number}"


def format_place(language: str, venue: str, online: object) -> str:
    """Return the venue, followed by "online" if the meeting is also held online."""
    return " · ".join(filter(None, (venue, text(language, "invitations.online") if online else "")))


def calendar_file(
    office: Engine, settings: Settings, invitations: Sequence[InvitationDetails], attendee: str = ""
) -> bytes:
    """Return an iCalendar file with one event for each invitation.

    Calendars sync to clouds, so it holds neither the agenda nor the secret key of a guest's link.
    """
    with office.connect() as connection:
        ids = CalendarIds(connection, settings)
    events = [
        Appointment(
            uid=ids.of(event_key(invitation.session)),
            sequence=invitation.sequence,
            changed_at=invitation.changed_at,
            summary=invitation.name,
            starts=invitation.starts,
            ends=invitation.ends,
            place=format_place(settings.language, invitation.venue, invitation.online),
            link=settings.public_origins[0]
            + ("" if invitation.by_link else f"{OWN}/{invitation.session}"),
            cancelled=invitation.has_ended,
        )
        for invitation in invitations
    ]
    return build_calendar("Meetings", events, settings.smtp_from, attendee=attendee)
