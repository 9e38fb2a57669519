"""Brings the roster, the bodies' rules and the members' replies into unopened meetings.

It also brings suspensions into opened meetings, and elections and reliefs into the roster.
The office is imported late, because a hub starts before it is loaded.
"""

import asyncio
import logging
from typing import TYPE_CHECKING

from sqlalchemy.exc import SQLAlchemyError

from hub.errors import UserError
from hub.meeting.agenda.purposes import RELIEF, says
from hub.meeting.base import Command
from hub.meeting.conditions import has_begun
from hub.meeting.kinds import Stage
from hub.meeting.sitting.membership import (
    AddPerson,
    ChangePerson,
    EndMandate,
    completed,
    without_mandate,
)
from hub.meeting.state.meeting import Meeting
from hub.web.users import Site

if TYPE_CHECKING:
    from office.decisions.personnel.following import ResultFollower
    from office.sessions.meetings.refresh import MemberRefresher

log = logging.getLogger(__name__)

CHECK_SECONDS = 3.0


async def refresh_members(site: Site) -> None:
    """Run until cancelled. While the office's database is down, meetings keep their lists."""
    refresher: MemberRefresher | None = None
    compared: dict[int, int] = {}
    while True:
        await asyncio.sleep(CHECK_SECONDS)
        await _follow_suspensions(site)
        if all(outline.begun for outline in site.sessions.schedule().outlines.values()):
            continue
        if refresher is None:
            refresher = await asyncio.to_thread(_load_refresher, site)
        try:
            await asyncio.to_thread(refresher.run_once)
            await asyncio.to_thread(_refresh_excuses, site, compared)
        except (SQLAlchemyError, UserError) as error:
            log.warning("members were not refreshed: %s", type(error).__name__)


async def _follow_suspensions(site: Site) -> None:
    meetings = {
        number: meeting
        for number, meeting in site.sessions.meetings().items()
        if has_begun(meeting) and meeting.session.stage is not Stage.CLOSED and not meeting.deleted
    }
    try:
        if meetings:
            await asyncio.to_thread(_record_suspensions, site, meetings)
    except (SQLAlchemyError, UserError) as error:
        log.warning("suspensions were not entered: %s", type(error).__name__)


def _record_suspensions(site: Site, meetings: dict[int, Meeting]) -> None:
    from office.sessions.meetings.suspensions import follow_suspensions

    follow_suspensions(site, meetings)


async def follow_results(site: Site) -> None:
    """Run until cancelled. Only a session that has decided about people needs the office."""
    follower: ResultFollower | None = None
    while True:
        await asyncio.sleep(CHECK_SECONDS)
        loaded = site.sessions.meetings().items()
        meetings = {number: meeting for number, meeting in loaded if _decides_on_people(meeting)}
        if not meetings:
            continue
        if follower is None:
            follower = await asyncio.to_thread(_load_follower, site)
        try:
            await asyncio.to_thread(follower.run_once, meetings)
        except (SQLAlchemyError, UserError) as error:
            log.warning("the roster was not updated: %s", type(error).__name__)


def _decides_on_people(meeting: Meeting) -> bool:
    return any(vote.election or says(RELIEF, vote.title) for vote in meeting.votes.values())


def _load_follower(site: Site) -> ResultFollower:
    from office.decisions.personnel.following import ResultFollower

    return ResultFollower(site)


def _load_refresher(site: Site) -> MemberRefresher:
    from office.sessions.meetings.refresh import MemberRefresher

    return MemberRefresher(site)


def _refresh_excuses(site: Site, compared: dict[int, int]) -> None:
    """Enter replies that are older than a sitting or a list. `compared` has each last event."""
    from office.planning.convening import queries as convening
    from office.planning.invitations import queries as invitations
    from office.sessions.meetings.excuses import record_excuses

    for number, meeting in site.sessions.meetings().items():
        if meeting.deleted or has_begun(meeting) or compared.get(number) == meeting.number:
            continue
        excused = invitations.excused if meeting.host else convening.excused
        with site.office.connect() as connection:
            people = excused(connection, number, meeting)
        record_excuses(site, number, people)
        compared[number] = meeting.number


def refuse_against_roster(site: Site, number: int, meeting: Meeting, command: Command) -> None:
    """Raise UserError if the command changes a delegate of a session that follows the roster."""
    if has_begun(meeting) or not isinstance(command, AddPerson | ChangePerson | EndMandate):
        return
    from office.sessions.session.membership.following import refuse_off_roster

    if isinstance(command, EndMandate):
        person = without_mandate(meeting.people[command.person])
    else:
        person = command.person
    if known := meeting.people.get(person.id):
        person = completed(person, known)
    try:
        refuse_off_roster(site, number, meeting, person)
    except SQLAlchemyError:  # a session must be able to open without the office
        log.warning("the roster could not be read")
