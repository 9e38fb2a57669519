"""Reads announcements, invitations and series, and lists who can be invited."""

from collections.abc import Callable, Iterable, Sequence

from sqlalchemy import ColumnElement, Connection, select

from hub.auth import accounts
from hub.meeting.sitting.names import sort_key
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest
from office.council.roster.queries import delegates_on
from office.kit.database.records import fetch_all, fetch_first
from office.kit.fingerprints import fingerprint_of
from office.kit.hooks import Hook, Reach
from office.kit.registry import implementations_of
from office.kit.rights.ability import Action, find_unable
from office.kit.rights.actors import post_in_force
from office.kit.rights.tables import post, unit
from office.planning.agenda.operations import Matter
from office.planning.invitations.rules import ATTENDING, Reply
from office.planning.invitations.tables import Announcement, Invitation, announcements, invitations
from office.sessions.meetings.operations import SITTING, host_of
from office.sessions.meetings.permissions import may_manage

# Called with the keys of bodies. Yields the matters that start their next agenda, or titles.
AGENDA_START: Hook[Callable[[PageRequest, Sequence[str]], Iterable[Matter | str]]] = Hook(
    Reach.ACTIVE
)


class InvitationDetails(Announcement, frozen=True):
    """A meeting's announcement together with one person's invitation to it."""

    invitation: int  # the invitation's id; `id` is the announcement's
    invitee: str  # the person's name; `name` is the meeting's
    person: str
    by_link: bool
    address: str
    withdrawn: bool
    reply: str
    note: str

    @property
    def has_ended(self) -> bool:
        """Whether the meeting was cancelled or the invitation withdrawn."""
        return self.cancelled or self.withdrawn


_DETAILS = (
    select(
        announcements,
        invitations.c.id.label("invitation"),
        invitations.c.name.label("invitee"),
        *invitations.c["person", "by_link", "address", "withdrawn", "reply", "note"],
    )
    .join_from(announcements, invitations)
    .order_by(announcements.c.starts)
)


def list_invitations(
    connection: Connection, *conditions: ColumnElement[bool]
) -> list[InvitationDetails]:
    """Return the invitations that meet all conditions, the earliest meeting first."""
    return fetch_all(connection, InvitationDetails, _DETAILS.where(*conditions))


def find_invitation(
    connection: Connection, *conditions: ColumnElement[bool]
) -> InvitationDetails | None:
    return fetch_first(connection, InvitationDetails, _DETAILS.where(*conditions))


def get_announcement(connection: Connection, number: int) -> Announcement | None:
    return fetch_first(connection, Announcement, select(announcements).filter_by(session=number))


def invitations_to(connection: Connection, number: int) -> dict[str, Invitation]:
    """Return a meeting's invitations by person, also the withdrawn ones."""
    query = select(invitations).filter_by(session=number)
    return {
        invitation.person: invitation for invitation in fetch_all(connection, Invitation, query)
    }


def has_moved(connection: Connection, number: int, meeting: Meeting) -> bool:
    """Return whether a meeting starts at another time than its invitees were last told."""
    announcement = get_announcement(connection, number)
    return announcement is not None and announcement.starts != meeting.sittings[SITTING].starts


def excused(connection: Connection, number: int, meeting: Meeting) -> list[str]:
    """Return those who declined a meeting's present time with a reason, or send a substitute."""
    if has_moved(connection, number, meeting):
        return []
    return [
        person
        for person, invitation in invitations_to(connection, number).items()
        if invitation.reply == Reply.SUBSTITUTE
        or (invitation.reply == Reply.DECLINED and invitation.note)
    ]


def invitees(meeting: Meeting) -> list[str]:
    """Return members, guests and a chosen secretary, but not the clerks who only serve."""
    host = host_of(meeting)
    return [
        key
        for key, person in meeting.people.items()
        if ATTENDING & set(person.roles) or key == host.secretary != host.organizer
    ]


def later_in_series(request: PageRequest, number: int) -> list[Announcement]:
    """Return the later, unopened meetings of a series that the user may change."""
    current = get_announcement(request.db, number)
    if current is None or current.series is None:
        return []
    later = select(announcements).where(announcements.c.id > current.id)
    rows = fetch_all(
        request.db, Announcement, later.filter_by(series=current.series).order_by("id")
    )
    outlines = request.site.sessions.schedule().outlines
    return [
        row for row in rows if may_manage(request, row.session) and not outlines[row.session].begun
    ]


def directory(request: PageRequest) -> dict[str, str]:
    """Return the people who can be invited, each labelled with their name and highest post.

    These are the council's people and post holders. Guests of other bodies are left out.
    """
    query = select(post.c.person, post.c.title, unit.c.name, unit.c.kind).join_from(post, unit)
    # The highest post comes last. Every delegate is in a group, which says least about them.
    order = (unit.c.kind != "group", post.c.rank == "head", unit.c.kind == "standing")
    query = query.where(post_in_force(request.today)).order_by(*order, post.c.id.desc())
    highest = {row.person: row for row in request.db.execute(query)}
    delegates = delegates_on(request.db, request.today)
    unable = find_unable(request.db, request.site, Action.WORK, request.today)
    posts = {person: f" · {row.title}, {row.name}" for person, row in highest.items()}
    for person, delegate in delegates.items():
        if delegate.title and (person not in highest or highest[person].kind == "group"):
            posts[person] = f" · {delegate.title}"
    schedule = request.site.sessions.schedule()
    all_accounts = accounts.list_accounts(request.site.auth)
    return {
        account.person: account.name + posts.get(account.person, "")
        for account in sorted(all_accounts, key=lambda account: sort_key(account.name))
        if account.person not in unable
        if account.person in posts or account.standing or schedule.council_roles(account.person)
    }


def agenda_start(request: PageRequest, bodies: Sequence[str]) -> list[Matter]:
    """Return the business that waits for a place on the agenda of these bodies' next meeting.

    Other packages supply it through their `agenda_start` hook. If one yields only a title, the
    matter's key (its subject) is derived from that.
    """
    return [
        Matter(f"title:{fingerprint_of(matter)}", matter) if isinstance(matter, str) else matter
        for hook in implementations_of(AGENDA_START)
        for matter in hook(request, bodies)
    ]
