"""Decide when a security level's rules give way, so that they never stop a meeting."""

from sqlalchemy import Engine, select

from db.accounts import account
from db.journal import event
from hub.auth import accounts, lockout
from hub.auth.lockout import Lock
from hub.auth.service import HOUR, AuthService
from hub.meeting.base import SECOND
from hub.meeting.kinds import Stage
from hub.meeting.people import Role
from hub.meeting.sitting.schedule import RECENT_SECONDS, Schedule
from hub.settings import Settings

LONGEST_BREAK = 12 * HOUR
LONGEST_SILENCE = RECENT_SECONDS * SECOND  # in an open sitting, which may rest over a weekend
PREPARATION_DAYS = 14


def is_held_today(live: Engine, schedule: Schedule, number: int, now: int) -> bool:
    """Return whether a meeting is running, due today, or in a break whatever its dates say.

    A sitting that outlasts its dates is running for as long as people act in it.
    """
    outline = schedule.outlines.get(number)
    if outline is None or outline.session.stage is Stage.CLOSED:
        return False
    if schedule.is_left_open(number):
        return now - _last_action_at(live, number) < LONGEST_SILENCE
    last_closed = max((sitting.closed_at or 0 for sitting in outline.timetable), default=0)
    return schedule.is_today(number) or now - last_closed < LONGEST_BREAK


def held_today(live: Engine, schedule: Schedule, now: int) -> list[int]:
    """Return the meetings for whose people the rules are suspended."""
    return [number for number in schedule.order if is_held_today(live, schedule, number, now)]


def in_preparation(schedule: Schedule) -> list[int]:
    """Return the council's sessions for whose people the lock for disuse is suspended."""
    public = (number for number in schedule.order if number not in schedule.private)
    return [number for number in public if schedule.is_due_within(number, PREPARATION_DAYS)]


def is_needed_today(
    auth: AuthService, schedule: Schedule, person: str, now: int, *, on_screen: bool = False
) -> bool:
    """Return whether a person has a desk or seat in a meeting that is held today.

    Staff whom a body's meeting does not list count for it only once they are `on_screen`.
    """
    standing = accounts.standing_roles(auth, person) - {Role.ADMINISTRATOR}
    return any(
        schedule.roles_in(person, number, standing)
        if on_screen or number not in schedule.private
        else schedule.listed_roles(person, number, standing)
        for number in held_today(auth.engine, schedule, now)
    )


def is_exempt(auth: AuthService, schedule: Schedule, now: int, person: str, lock: Lock) -> bool:
    """Return whether a person may sign in despite a lock."""
    if is_needed_today(auth, schedule, person, now):
        return True
    return lock is Lock.DORMANT and person in spared_accounts(
        auth.engine, auth.settings, schedule, now
    )


def spared_accounts(
    live: Engine, settings: Settings, schedule: Schedule, now: int
) -> dict[str, str]:
    """Return the logins, by person, of the unused staff accounts that are not locked for that.

    They are those of a session in preparation, and the administrators' if all of those are unused:
    otherwise nobody would be left to unlock an account or to plan a session.
    """
    query = select(*account.c["person", "login", "standing", "staff_seen_at"])
    query = query.where(account.c.staff_seen_at > 0, ~account.c.closed).order_by(account.c.login)
    with live.connect() as connection:
        rows = connection.execute(query).all()
    standing = {row.person: frozenset(map(Role, row.standing.split())) for row in rows}
    unused = {row.person for row in rows if lockout.is_dormant(settings, row.staff_seen_at, now)}
    spared = {
        person
        for number in in_preparation(schedule)
        for person in unused
        if schedule.roles_in(person, number, standing[person])
    }
    administrators = {person for person, roles in standing.items() if Role.ADMINISTRATOR in roles}
    if administrators <= unused:
        spared |= administrators
    return {row.person: row.login for row in rows if row.person in spared}


def _last_action_at(live: Engine, number: int) -> int:
    """Return when a person last acted in a meeting. The hub's and displays' events do not count."""
    by_people = event.c.actor.in_(select(account.c.person))
    query = select(event.c.at).where(event.c.meeting == number, by_people)
    with live.connect() as connection:
        return connection.scalar(query.order_by(event.c.number.desc()).limit(1)) or 0
