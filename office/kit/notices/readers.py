"""Finds out, for a job, how the reader of a mail signs in. Accounts are in the live database."""

from collections.abc import Collection
from enum import Enum, auto

from sqlalchemy import Connection, select
from sqlalchemy.exc import SQLAlchemyError

from db.accounts import account, identity
from hub.app.session_index import SessionIndex
from hub.clock import localtime
from hub.meeting.people import Role
from hub.meeting.sitting.schedule import Schedule, Timing
from hub.meeting.sitting.suspensions import WITHHELD
from hub.settings import Settings
from office.kit.database.live import read_live
from office.kit.rights.ability import Action, Obstacle, get_obstacle
from office.kit.rights.actors import actor


class SignIn(Enum):
    STAFF = auto()  # a password or single sign-on
    PIN = auto()
    NONE = auto()


def sign_in_of(settings: Settings, person: str) -> SignIn:
    """Return somebody's strongest way to sign in. Assume a password if that is unknown."""
    query = select(account.c.pin.is_not(None)).filter_by(person=person, password=None)
    query = query.where(account.c.person.not_in(select(identity.c.person)))
    try:
        with read_live(settings) as connection:
            has_pin = connection.scalar(query)
    except SQLAlchemyError:  # the mail goes all the same: its staff links lead on after a sign-in
        return SignIn.STAFF
    if has_pin is None:
        return SignIn.STAFF
    return SignIn.PIN if has_pin else SignIn.NONE


def can_follow_links(connection: Connection, settings: Settings, person: str, now: int) -> bool:
    """Return whether somebody can open any page of work today, so that links are worth mailing.

    That takes a post or a role. A former or suspended delegate may still have another role: a
    clerk's or an outgoing leader's.
    """
    obstacle = get_obstacle(connection, Action.WORK, person, localtime(now).date())
    if obstacle is Obstacle.CLOSED:
        return False
    if obstacle is None and actor(connection, person, now).posts:
        return True
    try:
        return _has_role(settings, person, now, obstacle)
    except SQLAlchemyError:
        if obstacle:
            raise
        return True  # as in `sign_in_of`, the mail goes all the same


def _has_role(settings: Settings, person: str, now: int, obstacle: Obstacle | None) -> bool:
    with read_live(settings) as live:
        if live.scalar(select(account.c.standing).filter_by(person=person)):
            return True
        schedule = Schedule(SessionIndex(live.engine).outlines(), localtime(now))
    roles = set(schedule.council_roles(person))
    for number, timing in schedule.timing.items():
        if obstacle is None or timing < Timing.CLOSED:
            roles |= schedule.roles_in(person, number)
    if obstacle:
        roles -= WITHHELD if obstacle is Obstacle.SUSPENDED else {Role.DELEGATE}
    return bool(roles)


def able_to_sign_in(
    settings: Settings, people: Collection[str], by_pin: Collection[str]
) -> set[str]:
    """Return the `people` with a password or single sign-on, or with a PIN if in `by_pin`."""
    as_staff = account.c.password.is_not(None) | account.c.person.in_(select(identity.c.person))
    with_pin = account.c.pin.is_not(None) & account.c.person.in_(by_pin)
    query = select(account.c.person).where(account.c.person.in_(people), as_staff | with_pin)
    with read_live(settings) as connection:
        return set(connection.scalars(query.where(~account.c.closed)))
