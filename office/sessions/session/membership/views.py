"""Warn where a session cannot follow the roster, and propose a roster where there is none.

An offer is such a warning or proposal, as a to-do.
"""

import logging
from collections.abc import Iterable, Iterator
from datetime import timedelta

from sqlalchemy.exc import SQLAlchemyError

from hub.catalogue import text
from hub.meeting.rules.day_count import day_of
from hub.web.requests import PageRequest
from office.council.roster.permissions import KEEPERS, READERS
from office.council.roster.tables import mandates
from office.kit.rights.actors import covers
from office.kit.subjects import Subject
from office.kit.today import Todo
from office.sessions.session.importing.operations import roster_days
from office.sessions.session.membership import following, proposal
from office.sessions.session.membership.plans import off_roster, plan_of_meeting

log = logging.getLogger(__name__)


def _warnings(request: PageRequest, numbers: Iterable[int]) -> Iterator[Todo]:
    site = request.site
    language = request.user.language
    schedule = site.sessions.schedule()
    rosters = {
        number: roster
        for number in numbers
        if (roster := following.roster_for(request.db, schedule, number, request.today))
    }
    for number, roster in rosters.items():
        if not request.user.roles_in(number) & READERS or following.followed_roster(site, number):
            continue
        meeting = following.sketch_of(site, number)
        if meeting and (names := off_roster(plan_of_meeting(meeting), roster)):
            why = "membership.frozen" if meeting.sitting else "membership.incomplete"
            yield Todo(
                title=text(language, "membership.differs", name=meeting.session.name),
                detail=text(language, why, names=", ".join(names)),
                path=f"/office/sessions/{number}/people" if meeting.sitting else "/office/roster",
                act=text(language, "membership.review"),
                due=roster.day,
            )


def _leavers(request: PageRequest) -> Iterator[Todo]:
    schedule = request.site.sessions.schedule()
    opened = {
        number: max(sitting.opened_at or 0 for sitting in outline.timetable)
        for number, outline in schedule.outlines.items()
        if outline.over and following.is_councils(schedule, number)
    }
    if not (opened and request.user.may(KEEPERS)):
        return
    last = max(opened, key=opened.__getitem__)
    meeting = following.sketch_of(request.site, last)
    if not (meeting and meeting.leavers):
        return
    query = mandates.select().where(
        mandates.c.person.in_(meeting.leavers),
        covers(mandates, day_of(opened[last])),
        covers(mandates, request.today + timedelta(days=1)),
    )
    rows = request.db.execute(query).all()
    for row in rows:
        yield Todo(
            title=text(request.user.language, "membership.still_counted", name=row.name),
            detail=meeting.session.name,
            path=f"/office/roster/{row.id}/leave",
            act=text(request.user.language, "roster.form_leave"),
            due=day_of(opened[last]),
        )


def session_offers(request: PageRequest, subject: str) -> list[Todo] | None:
    """Return the warnings about one session's list, or None if there are none.

    A database error gives None too, since a session's pages must open without the office's
    database.
    """
    try:
        return list(_warnings(request, [Subject.parse(subject).id])) or None
    except SQLAlchemyError:
        log.warning("the roster could not be read")
        return None


def offers(request: PageRequest, subject: str = "") -> list[Todo]:
    if not request.user.may(READERS):
        return []
    if roster_days(request).spans:
        return [*_warnings(request, request.site.sessions.schedule().order), *_leavers(request)]
    if not (request.user.may(KEEPERS) and proposal.sources(request)):
        return []
    title = text(request.user.language, "membership.proposed")
    act = text(request.user.language, "membership.review")
    return [Todo(title=title, path="/office/roster/proposal", act=act)]


def today(request: PageRequest) -> list[Todo]:
    """Return the offers that have a deadline.

    The proposed roster is not urgent, so it appears only on the pages of the roster and the import.
    """
    return [offer for offer in offers(request) if offer.due]
