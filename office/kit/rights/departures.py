"""Derives from accounts and posts who has left their work, and who answers for it now.

An inside unit is one of the council, its Office or the National Assembly delegation, as opposed to
a department or commune.
"""

from datetime import date

from sqlalchemy import ColumnElement, Connection, Select, exists, false, literal, select

from hub.auth import accounts
from hub.clock import localtime
from hub.meeting.people import Role
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.kit.changes import Change
from office.kit.notices import NOTICES_PATH
from office.kit.rights.actors import (
    actor,
    deputy_in_force,
    people_in_units,
    post_in_force,
    post_is_held,
    post_is_staffed,
)
from office.kit.rights.closed_accounts import account_is_open
from office.kit.rights.groups import OFFICE
from office.kit.rights.tables import INSIDE_KINDS, deputy, post, unit
from office.kit.roles import OFFICE_AND_DESK

ACCOUNT_PATH = "/account"
# A group of delegates has no work of its own: who changes groups takes their work along.
WORKING_KINDS = ("standing", "office", "committee", "delegation")


def has_left(
    person: ColumnElement[str], since: ColumnElement[date] | date, day: date
) -> ColumnElement[bool]:
    """Return the condition that somebody has left.

    They have if their account is closed, or their last inside post ended between `since` and `day`.
    """
    theirs = select(post.c.id).join_from(post, unit).where(post.c.person == person)
    inside = theirs.where(unit.c.kind.in_(INSIDE_KINDS)).correlate_except(post, unit)
    ended = post.c.last_day.between(since, day) | unit.c.last_day.between(since, day)
    had_post = exists(inside.where(ended))
    has_post = exists(inside.where(post_is_held(day)))
    return ~account_is_open(person) | (had_post & ~has_post)


def has_left_unit(
    person: ColumnElement[str], in_unit: ColumnElement[int], day: date
) -> ColumnElement[bool]:
    """Return the condition that somebody has no post in force in a unit of `WORKING_KINDS`."""
    held = (
        select(post.c.id).join_from(post, unit).where(post.c.person == person, unit.c.id == in_unit)
    )
    working = select(unit.c.id).where(unit.c.kind.in_(WORKING_KINDS)).correlate(None)
    in_force = held.where(post_in_force(day)).correlate_except(post, unit)
    return in_unit.is_not(None) & in_unit.in_(working) & ~exists(in_force)


def unit_heads(day: date) -> Select[str, int]:
    """Select `person` and `unit` of the heads who take over what a member leaves behind."""
    heads = select(post.c.person, post.c.unit).join_from(post, unit).correlate(None)
    return heads.where(post.c.rank == "head", unit.c.kind.in_(WORKING_KINDS), post_is_staffed(day))


def office_staff(connection: Connection, site: Site | None, now: int) -> list[str]:
    """Return the clerks and the Office's post holders. A job has no site, and so knows no roles."""
    people = people_in_units(connection, unit.c.kind == "office", now)
    return sorted({*people, *(clerks(site) if site else ())})


def clerks(site: Site) -> list[str]:
    """Return the clerks with an open account, or else the administrators."""
    roles = {
        account.person: account.standing | site.roles_of(account.person)
        for account in accounts.list_accounts(site.auth)
        if not account.closed
    }
    found = [person for person in roles if Role.CLERK in roles[person]]
    return found or [person for person in roles if Role.ADMINISTRATOR in roles[person]]


def owner_or_clerks(tx: Change, owner: str) -> list[str]:
    """Return whom to notify about somebody's work: that person, or the clerks if they have left."""
    today = localtime(tx.now).date()
    if tx.request is None:  # a job knows no roles
        is_gone = tx.connection.scalar(select(has_left(literal(owner), date.min, today)))
        return (office_staff(tx.connection, None, tx.now) if is_gone else []) or [owner]
    site = tx.request.site
    inside = (
        select(post.c.id)
        .join_from(post, unit)
        .where(unit.c.kind.in_(INSIDE_KINDS), post_in_force(today))
    )
    is_inside = tx.connection.scalar(inside.where(post.c.person == owner).limit(1)) is not None
    is_open = tx.connection.scalar(select(account_is_open(literal(owner))))
    roles = site.roles_of(owner) | accounts.standing_roles(site.auth, owner)
    if is_open and (is_inside or roles):
        return [owner]
    return [person for person in clerks(site) if person != tx.by.actor]


def notices_of(tx: Change, person: str) -> str:
    """Return the link for a notice that has no page of its own: the list of notices.

    For somebody without any duty it is the account page, because no other opens.
    """
    if tx.request is None or actor(tx.connection, person, tx.now).posts:
        return NOTICES_PATH
    site = tx.request.site
    roles = site.roles_today(person) | accounts.standing_roles(site.auth, person)
    return NOTICES_PATH if roles & OFFICE_AND_DESK else ACCOUNT_PATH


def looks_after(
    request: PageRequest, owner: ColumnElement[str], since: ColumnElement[date] | date = date.min
) -> ColumnElement[bool]:
    """Return the condition that the user is the owner or their deputy.

    The Office stands in if there is no owner, or if they have left `since` then.
    """
    person, today = request.session.person, request.today
    deputized = select(post.c.person).join_from(deputy, post).correlate(None)
    deputized = deputized.where(deputy.c.person == person, deputy_in_force(today))
    is_unowned = (
        (owner == "") | has_left(owner, since, today) if request.user.may(OFFICE) else false()
    )
    return (owner == person) | owner.in_(deputized) | is_unowned
