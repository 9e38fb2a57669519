"""Reads announcements, invitations and series, and lists who can be invited."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Connection, Row, select

from hub.auth import accounts
from hub.meeting.sitting.names import sort_key
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest
from office.agenda.operations import Matter
from office.invitations.rules import ATTENDING, Reply
from office.invitations.tables import announcements, invitations
from office.kit.fingerprints import fingerprint_of
from office.kit.registry import active_slices
from office.kit.rights.ability import Action, find_unable
from office.kit.rights.actors import post_in_force
from office.kit.rights.tables import post, unit
from office.meetings.operations import host_of
from office.meetings.permissions import may_manage
from office.roster.queries import delegates_on

# An announcement with one person's invitation, whose id is `invitation`.
INVITED = (
    select(
        announcements,
        invitations.c.id.label("invitation"),
        invitations.c.name.label("invitee"),
        *invitations.c["person", "by_link", "address", "withdrawn", "reply", "note"],
    )
    .join_from(announcements, invitations)
    .order_by(announcements.c.starts)
)


def get_announcement(connection: Connection, number: int) -> Row[Any] | None:
    return connection.execute(select(announcements).filter_by(session=number)).first()


def invitations_to(connection: Connection, number: int) -> dict[str, Row[Any]]:
    """Return a meeting's invitations by person, also the withdrawn ones."""
    query = select(invitations).filter_by(session=number)
    return {row.person: row for row in connection.execute(query)}


def excused(connection: Connection, number: int) -> list[str]:
    """Return those who declined with a reason, or send a substitute."""
    return [
        person
        for person, row in invitations_to(connection, number).items()
        if row.reply == Reply.SUBSTITUTE or (row.reply == Reply.DECLINED and row.note)
    ]


def invitees(meeting: Meeting) -> list[str]:
    """Return members, guests and a chosen secretary, but not the clerks who only serve."""
    host = host_of(meeting)
    return [
        key
        for key, person in meeting.people.items()
        if ATTENDING & set(person.roles) or key == host.secretary != host.organizer
    ]


def following(request: PageRequest, number: int) -> list[Row[Any]]:
    """Return the later, unopened meetings of a series that the user may change."""
    with request.site.office.connect() as connection:
        own = get_announcement(connection, number)
        if own is None or own.series is None:
            return []
        later = select(announcements).where(announcements.c.id > own.id)
        rows = connection.execute(later.filter_by(series=own.series).order_by("id")).all()
    outlines = request.site.sessions.schedule().outlines
    return [
        row for row in rows if may_manage(request, row.session) and not outlines[row.session].begun
    ]


def directory(request: PageRequest) -> dict[str, str]:
    """Return the labels of the council's people and post holders, but no other body's guests."""
    query = select(post.c.person, post.c.title, unit.c.name, unit.c.kind).join_from(post, unit)
    # The highest post comes last. Every delegate is in a group, which says least about them.
    order = (unit.c.kind != "group", post.c.rank == "head", unit.c.kind == "standing")
    query = query.where(post_in_force(request.today)).order_by(*order, post.c.id.desc())
    with request.site.office.connect() as connection:
        highest = {row.person: row for row in connection.execute(query)}
        delegates = delegates_on(connection, request.today)
        unable = find_unable(connection, request.site, Action.WORK, request.today)
    posts = {person: f" · {row.title}, {row.name}" for person, row in highest.items()}
    for person, delegate in delegates.items():
        if delegate.title and (person not in highest or highest[person].kind == "group"):
            posts[person] = f" · {delegate.title}"
    schedule = request.site.sessions.schedule()
    everybody = accounts.list_accounts(request.site.auth)
    return {
        account.person: account.name + posts.get(account.person, "")
        for account in sorted(everybody, key=lambda account: sort_key(account.name))
        if account.person not in unable
        if account.person in posts or account.standing or schedule.council_roles(account.person)
    }


def agenda_start(request: PageRequest, bodies: Sequence[str]) -> list[Matter]:
    """Return the matters that wait for these bodies. A bare title is its own subject."""
    hooks = filter(None, (entry.agenda_start for entry in active_slices()))
    return [
        Matter(f"title:{fingerprint_of(one)}", one) if isinstance(one, str) else one
        for hook in hooks
        for one in hook(request, bodies)
    ]
