"""Propose a roster from the council's stored sessions, for the clerk to confirm.

It is proposed only while it is empty.
"""

from collections.abc import Mapping
from datetime import date
from typing import NamedTuple

from msgspec.structs import replace
from sqlalchemy import Connection
from starlette.responses import Response

from db.summaries import read_outline_rows
from hub.auth import accounts
from hub.errors import UserError
from hub.meeting.sitting.session import Plan
from hub.record.sketch import sketch_in
from hub.web.requests import PageRequest
from office.council.roster import operations, queries
from office.council.roster.accounts import change_roster
from office.council.roster.paths import PATH, to_roster
from office.council.roster.rules import (
    Delegate,
    Differences,
    compare,
    is_same_term,
    parse_term,
    with_position,
)
from office.kit.changes import Change
from office.kit.fingerprints import fingerprint_of
from office.kit.rendering import render
from office.sessions.session.access import require_unchanged
from office.sessions.session.membership.following import is_councils
from office.sessions.session.membership.plans import plan_of_meeting, session_day
from office.sessions.session.membership.queries import stored_delegates
from office.sessions.session.membership.rules import merge_list


class Step(NamedTuple):
    day: date
    session: str
    term: str | None  # the label of the term that begins here
    delegates: list[Delegate]
    differences: Differences


def sources(request: PageRequest) -> dict[date, int]:
    schedule = request.site.sessions.schedule()
    return {
        session_day(outline.session, outline.timetable, request.today): number
        for number, outline in sorted(schedule.outlines.items())
        if outline.delegates and is_councils(schedule, number)
    }


def show(request: PageRequest) -> Response:
    plans = _plans(request)
    steps = _steps(request.db, plans, request.today)
    if not steps:
        return request.redirect(PATH)
    return render(request, "membership/proposal.html", steps=steps, seen=fingerprint_of(steps))


def confirm(request: PageRequest) -> Response:
    plans = _plans(request)

    def work(tx: Change) -> bool:
        steps = _steps(tx.connection, plans, request.today)
        require_unchanged(request, steps)
        if not steps:
            raise UserError("changed_meanwhile")
        entered = operations.delete_empty_terms(tx)
        for step in steps:
            if step.term is not None:
                label = step.term or (entered[-1].label if entered else "")
                term = operations.begin_term(tx, *parse_term(label), step.day)
            operations.save_list(tx, term, step.day, step.delegates)
        for later in entered[::-1]:
            if later.first_day > steps[-1].day and not is_same_term(later.label, term.label):
                operations.begin_term(tx, later.name, later.years, later.first_day)
        return True

    change_roster(request, work)
    return to_roster(request, request.today)


def _plans(request: PageRequest) -> dict[date, Plan]:
    """Read the sessions' lists without opening them, with everybody's present name."""
    names = accounts.names(request.site.auth)
    plans = {}
    for day, number in sorted(sources(request).items()):
        with request.site.auth.engine.connect() as connection:
            meeting = sketch_in(read_outline_rows(connection, number))
        if meeting:
            plan = plan_of_meeting(meeting)
            people = (
                replace(person, name=names.get(person.id, person.name)) for person in plan.people
            )
            plans[day] = replace(plan, people=tuple(people))
    return plans


def _steps(connection: Connection, plans: Mapping[date, Plan], today: date) -> list[Step]:
    """Return the proposed roster, one step for each session. There is none if a roster exists."""
    if queries.has_delegates(connection):
        return []
    steps: list[Step] = []
    label = ""
    bodies = queries.body_kinds(connection, today)
    for day, plan in plans.items():
        begins = not steps or not is_same_term(label, plan.session.term)
        label = plan.session.term or label
        last = steps[-1].delegates if steps else []
        stored = stored_delegates(connection, day)
        for delegate in [] if begins else last:
            stored[delegate.person] = _with_entered_posts(delegate, stored)
        delegates = merge_list(plan, stored, bodies, {}, redrawn=begins and bool(steps))
        bodies = {
            held.body: held.kind for member in delegates for held in member.positions
        } | bodies
        first_day = day if steps else min(day, today)
        term = label if begins else None
        steps.append(Step(first_day, plan.session.name, term, delegates, compare(last, delegates)))
    return steps


def _with_entered_posts(delegate: Delegate, stored: Mapping[str, Delegate]) -> Delegate:
    """Return the delegate with the posts added that are `stored` for them.

    This keeps the posts that an administrator has given since the session before.
    """
    for position in stored.get(delegate.person, delegate).positions:
        delegate = with_position(delegate, position)
    return delegate
