"""A term's first session: by when it is held, and who presides (Law 72/2025, Art. 34(1))."""

from collections.abc import Iterator
from datetime import date
from functools import partial
from urllib.parse import quote

from sqlalchemy import Connection

from hub.auth import accounts
from hub.catalogue import text
from hub.meeting.kinds import Stage
from hub.meeting.people import Role
from hub.meeting.sitting.schedule import first_day
from hub.web.requests import PageRequest
from office.council.deadlines.calculator import load_deadlines
from office.council.roster.operations import ONE_DAY
from office.council.roster.queries import list_terms, roster_on
from office.council.roster.rules import Delegate, Roster, Term
from office.kit.roles import ORGANIZERS
from office.kit.today import Todo
from office.planning.next_session.rules import is_of_term, number_of


def first_session_due(connection: Connection, term: Term) -> date | None:
    """Return the last day for a term's first session, or None without an election day."""
    if term.election_day is None:
        return None
    return load_deadlines(connection).due("first_session", term.election_day).day


def outgoing_chair(connection: Connection, roster: Roster) -> Delegate | None:
    """Return who chaired the council on the last day of the term before."""
    before = roster_on(connection, roster.term.first_day - ONE_DAY)
    chair = before.chair if before else None
    return chair if chair and chair.role == "chair" else None


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield an organizer's to-dos about an outdated presidium and a term's first session."""
    if request.user.may(ORGANIZERS):
        yield from _presidium_todos(request)
        yield from _first_session_todos(request)


def _presidium_todos(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do for each member of a session's presidium who is not a delegate.

    The person who presides over a term's first session need not be one.
    """
    t = partial(text, request.user.language)
    schedule = request.site.sessions.schedule()
    for number in sorted(schedule.plenary):
        outline = schedule.outlines[number]
        if outline.session.stage is Stage.CLOSED:
            continue
        for person in outline.guest_chairs:
            presides = Role.PRESIDING in outline.roles[person]
            if not (presides and number_of(outline.session) <= 1):
                name = accounts.names(request.site.auth).get(person, person)
                yield Todo(
                    title=t("next_session.carried_over", name=name),
                    detail=outline.session.name,
                    path=f"/office/sessions/{number}/people/{quote(person)}",
                    act=t("next_session.correct_presidium"),
                    urgent=presides,
                )


def _first_session_todos(request: PageRequest) -> Iterator[Todo]:
    """Remind the office until the newest term has a session that is held, or planned in time."""
    term = next(iter(list_terms(request.db)), None)
    due = first_session_due(request.db, term) if term else None
    if term is None or due is None:
        return
    schedule = request.site.sessions.schedule()
    sessions = {
        number: outline
        for number, outline in schedule.outlines.items()
        if number in schedule.plenary
        and is_of_term(outline.session, term.label, str(term.first_day))
    }
    if any(outline.begun or first_day(outline) <= str(due) for outline in sessions.values()):
        return
    if sessions:
        title, act, path = "first_late", "start.see_session", f"/office/sessions/{min(sessions)}"
    else:
        title, act, path = "first_missing", "office.make_session", "/office/next-session"
    yield Todo(
        title=text(request.user.language, f"next_session.{title}"),
        detail=term.label,
        path=path,
        act=text(request.user.language, act),
        due=due,
    )
