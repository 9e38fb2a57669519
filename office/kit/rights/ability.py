"""Says whether a person can act on a day.

Code that gives somebody work, names them as responsible, offers them to the public or mails them a
link asks `obstacle_to`, directly or through the functions below it. Voting rights are not decided
here, but in each meeting.
"""

from collections.abc import Iterable, Mapping
from datetime import date, timedelta
from enum import Enum, StrEnum, auto

from sqlalchemy import ColumnElement, Connection, Select, case, exists, literal, select, union

from hub.auth import accounts
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.people import Role
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.kit.council.cached_sql import cached_sql
from office.kit.rights.actors import Day, covers, lasts, post_in_force, post_is_held, suspended_on
from office.kit.rights.closed_accounts import account_is_open
from office.kit.rights.tables import absences, closed_account, mandates, post, suspension, unit

# With only these roles, somebody has no work in the office apart from their mandate.
NO_DUTY = frozenset({Role.DELEGATE, Role.INVITEE})
LEAVING_SOON = timedelta(days=45)  # from an election to the new council's first session


class Action(Enum):
    SERVE = auto()  # act as a delegate: receive citizens, answer voters, supervise
    WORK = auto()  # take work or stand in for somebody, as a delegate or in a post
    BE_NOTIFIED = auto()  # hear of work that is still theirs, as an outgoing chair does


class Obstacle(StrEnum):
    CLOSED = auto()
    SUSPENDED = auto()
    NO_MANDATE = auto()
    NO_POST = auto()


def obstacle_to(
    action: Action,
    person: ColumnElement[str],
    day: Day,
    in_unit: ColumnElement[int] | None = None,
) -> ColumnElement[str]:
    """Return the `Obstacle` that keeps somebody from an action on a day as SQL, or NULL.

    `in_unit` is the unit for which they act. It counts for those who have ever had a post in it.
    The database knows no roles, so `find_unable` excuses a former delegate who is now a clerk.
    """
    posts = select(post.c.id).join_from(post, unit).where(post.c.person == person)
    posts = posts.correlate_except(post, unit)
    own_mandates = select(mandates.c.id).where(mandates.c.person == person)
    own_mandates = own_mandates.correlate_except(mandates)
    is_suspended = person.in_(suspended_on(day))
    # A day without any delegate says nothing: the new term's list may not be there yet.
    has_roster = exists(
        select(mandates.c.id).where(covers(mandates, day)).correlate_except(mandates)
    )

    reasons = [(~account_is_open(person), Obstacle.CLOSED)]
    if action is Action.SERVE:
        is_serving = exists(own_mandates.where(covers(mandates, day)))
        reasons.append((is_suspended, Obstacle.SUSPENDED))
        reasons.append((has_roster & ~is_serving, Obstacle.NO_MANDATE))
    else:
        has_no_post = ~exists(posts.where(post_in_force(day)))
        reasons.append((is_suspended & has_no_post, Obstacle.SUSPENDED))
        if action is Action.WORK:
            lasting = mandates.c.last_day.is_(None) | (mandates.c.last_day >= day)
            is_former = exists(own_mandates) & ~exists(own_mandates.where(lasting))
            reasons.append((has_roster & is_former & has_no_post, Obstacle.NO_MANDATE))
    if in_unit is not None:
        there = posts.where(post.c.unit == in_unit)
        is_out = ~exists(there.where(post_in_force(day)))
        reasons.append((is_out & exists(there.where(post_is_held(day))), Obstacle.SUSPENDED))
        reasons.append((is_out & exists(there), Obstacle.NO_POST))
    return case(*((applies, obstacle.value) for applies, obstacle in reasons))


def can_act(
    action: Action,
    person: ColumnElement[str],
    day: Day,
    in_unit: ColumnElement[int] | None = None,
) -> ColumnElement[bool]:
    return obstacle_to(action, person, day, in_unit).is_(None)


def get_obstacle(
    connection: Connection, action: Action, person: str, day: date, unit_id: int | None = None
) -> Obstacle | None:
    in_unit = None if unit_id is None else literal(unit_id)
    found = connection.scalar(select(obstacle_to(action, literal(person), day, in_unit)))
    return Obstacle(found) if found else None


def require_able(
    connection: Connection, action: Action, person: str, day: date, unit_id: int | None = None
) -> None:
    """Refuse to name somebody who cannot act on a day, and say why."""
    if obstacle := get_obstacle(connection, action, person, day, unit_id):
        raise UserError(f"rights.refused_{obstacle}", day=f"{day:%d/%m/%Y}")


def list_obstacles(connection: Connection, action: Action, day: date) -> dict[str, Obstacle]:
    """Return the obstacles of all closed accounts and of the delegates of any term, by person."""
    rows = connection.execute(_obstacles(action, day))
    return {person: Obstacle(found) for person, found in rows if found}


def find_unable(connection: Connection, site: Site, action: Action, day: date) -> set[str]:
    """Return the people of `list_obstacles`, without those who can work in a role of their own."""
    obstacles = list_obstacles(connection, action, day)
    if action is Action.SERVE:
        return set(obstacles)
    excusable = [person for person in obstacles if obstacles[person] is not Obstacle.CLOSED]
    return obstacles.keys() - _with_duties(site, excusable)


def leaving_delegates(connection: Connection, day: date) -> frozenset[str]:
    """Return those whose mandate lasts on a day but ends soon, and who get no new one.

    Work that is handed to them would come back. While a new term has no list, nobody is known
    to leave.
    """
    later = day + LEAVING_SOON
    staying = select(mandates.c.person).where(lasts(mandates, later)).correlate(None)
    query = select(mandates.c.person).where(covers(mandates, day), exists(staying))
    return frozenset(connection.scalars(query.where(mandates.c.person.not_in(staying))))


def only_able(
    connection: Connection,
    request: PageRequest,
    action: Action,
    choices: Mapping[str, str],
    day: date | None = None,
) -> dict[str, str]:
    """Filter a form's choices of people to those who can act on a day, by default today.

    Somebody who is only absent stays, with the last day of the absence added to their label.
    """
    day = day or request.today
    unable = find_unable(connection, request.site, action, day)
    away = select(absences.c.person, absences.c.last_day).where(covers(absences, day))
    last_days = dict(connection.execute(away).all())
    able = {person: label for person, label in choices.items() if person not in unable}
    for person in able.keys() & last_days.keys():
        until = f"{last_days[person]:%d/%m/%Y}"
        able[person] = text(request.user.language, "rights.away", name=able[person], day=until)
    return able


@cached_sql
def _obstacles(action: Action, day: date) -> Select[str, str]:
    tables = mandates, suspension, closed_account
    known = union(*(select(table.c.person) for table in tables)).subquery()
    return select(known.c.person, obstacle_to(action, known.c.person, day))


def _with_duties(site: Site, people: Iterable[str]) -> set[str]:
    """Return those who have a role of their own, such as a clerk's or an outgoing leader's."""
    if not (wanted := set(people)):
        return set()
    staff = {account.person for account in accounts.list_accounts(site.auth) if account.standing}
    # Asking the roster takes several queries, so the sessions' lists are asked first.
    listed = (person for person in wanted - staff if site.roles_of(person) - NO_DUTY)
    return (wanted & staff) | {person for person in listed if site.roles_today(person) - NO_DUTY}
