"""Join tablets to a rehearsal: they share one link, and each gets its own seat."""

import secrets

from db.engine import write
from hub.auth import accounts, links, sign_in
from hub.auth.accounts import NewAccount
from hub.auth.audit import ActingUser
from hub.auth.links import LinkInfo
from hub.auth.service import Door
from hub.auth.sessions import NewSession
from hub.catalogue import text
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR, CommandContext
from hub.meeting.kinds import Mark
from hub.meeting.people import Person, Role
from hub.meeting.sitting.membership import AddPerson
from hub.meeting.state.meeting import Meeting
from hub.web.requests import PageRequest

MAX_TABLETS = 500
ID_PREFIX = "tablet-"  # of the seats' person ids


def join_rehearsal(request: PageRequest, token: str) -> NewSession:
    """Sign a tablet in to a new seat, or to the one it already has."""
    auth = request.site.auth
    number = request.site.sessions.current()
    link = links.look_up(auth, token, request.now)
    if number is None or request.site.mark() is not Mark.REHEARSAL:
        raise UserError("doors.link_ended")
    meeting = request.site.sessions.meetings()[number]
    person = _seat_of(request, meeting) or _new_seat(request, number, meeting, link)
    client = request.user.visit
    with write(auth.engine) as connection:
        new_session = sign_in.by_link(connection, auth, person, Door.SEAT, client, request.now)
    auth.notify_revoked(list(new_session.replaced))
    return new_session


def _seat_of(request: PageRequest, meeting: Meeting) -> str | None:
    """Return this device's existing seat, if any."""
    session = request.user.session
    if session is None or not session.person.startswith(ID_PREFIX):
        return None
    return session.person if session.person in meeting.people else None


def _new_seat(request: PageRequest, number: int, meeting: Meeting, link: LinkInfo) -> str:
    """Add a delegate. If another tablet takes the same id first, try the next."""
    language = request.site.auth.settings.language
    reason = text(language, "doors.rehearsing_reason")
    context = CommandContext(link.person, request.now)
    for index in range(
        sum(person.startswith(ID_PREFIX) for person in meeting.people) + 1, MAX_TABLETS + 1
    ):
        name = text(language, "doors.rehearsing_tablet", number=index)
        seat = Person(id=f"{ID_PREFIX}{index:03}", name=name, mandate=True, roles=(Role.DELEGATE,))
        command = (secrets.token_hex(16), AddPerson(person=seat, reason=reason))
        try:
            request.site.sessions.ask(number, context, [command])
        except UserError as error:
            if error.reason != "person_exists":
                raise
            continue
        account = NewAccount(person=seat.id, name=name)
        accounts.enrol(
            request.site.auth, [account], ActingUser(HUB_ACTOR, request.user.address), request.now
        )
        return seat.id
    raise UserError("doors.too_many")
