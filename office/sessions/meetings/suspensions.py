"""Applies today's suspensions of delegates to the meetings that have already opened."""

import secrets
from collections.abc import Mapping

from msgspec.structs import replace

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.sitting.suspensions import RecordSuspensions
from hub.meeting.state.meeting import Meeting
from hub.web.users import Site
from office.council.roster.causes import suspension_causes
from office.council.roster.in_office import has_mandate
from office.kit.rights.actors import suspended_on


def follow_suspensions(site: Site, meetings: Mapping[int, Meeting]) -> None:
    """Suspend and reinstate delegates in these meetings, according to today's roster.

    It costs one query while nobody is suspended.
    """
    today = localtime(site.now()).date()
    listed = {
        key
        for meeting in meetings.values()
        for key, person in meeting.people.items()
        if person.suspended
    }
    with site.office.connect() as connection:
        people = tuple(connection.scalars(suspended_on(today)))
        ended = sorted(listed.difference(people))
        left = tuple(person for person in ended if not has_mandate(connection, person, today))
    command = RecordSuspensions(people=people, left=left)
    for number, meeting in meetings.items() if people or listed else ():
        if meeting.host is None or meeting.host.is_councils:
            _record(site, number, meeting, command)


def _record(site: Site, number: int, meeting: Meeting, command: RecordSuspensions) -> None:
    context = CommandContext(HUB_ACTOR, site.now())
    try:
        command.decide(meeting, context)  # without a change, it needs no turn at the journal's lock
        with site.office.connect() as connection:
            causes = suspension_causes(connection, localtime(context.now).date())
        context = replace(context, causes=causes)
        site.sessions.ask(number, context, [(secrets.token_hex(16), command)])
    except UserError as error:
        if error.reason != "nothing_changed":
            raise
