"""Warns of double bookings. Of a meeting that the user may not know, it says only "busy"."""

from collections.abc import Collection, Iterator
from datetime import datetime

from sqlalchemy import select

from hub.catalogue import text
from hub.meeting.people import Person
from hub.meeting.state.host_state import Host
from hub.meeting.state.meeting import Sitting
from hub.web.requests import PageRequest
from office.kit.rendering import format_iso_date
from office.planning.invitations.rules import ATTENDING, Reply, overlapping, same_room
from office.planning.invitations.tables import invitations


def find_clashes(
    request: PageRequest,
    host: Host,
    sitting: Sitting,
    venue: str,
    people: Collection[Person],
    ignored: Collection[int],
) -> Iterator[str]:
    """Yield a warning for each other meeting that needs the venue or the people at that time.

    The meetings whose numbers are in `ignored` are not compared.
    """

    def translate(key: str, **values: str) -> str:
        return text(request.user.language, key, day=format_iso_date(sitting.starts), **values)

    def names(keys: Collection[str]) -> str:
        return ", ".join(person.name for person in people if person.id in keys)

    outlines = request.site.sessions.schedule().outlines
    expected = {person.id for person in people if ATTENDING & set(person.roles)}
    busy_in_hidden: set[str] = set()
    room_taken = False
    for number, attending in _attending(request, sitting, ignored).items():
        session = outlines[number].session
        if not request.user.knows_of(number):
            busy_in_hidden |= attending & expected
            room_taken |= same_room(venue, session.venue)
            continue
        if same_room(venue, session.venue):
            yield translate("invitations.clash_room", room=venue, name=session.name)
        if busy := attending & expected:
            yield translate("invitations.clash_people", people=names(busy), name=session.name)
    if room_taken:
        yield translate("invitations.busy_room", room=venue)
    # A list of busy outsiders would show which body meets.
    members = {member for body in host.bodies[:1] for member in body.members}
    if busy_in_hidden & members:
        yield translate("invitations.busy_people", people=names(busy_in_hidden & members))
    if busy_in_hidden - members:
        yield translate("invitations.busy_others")


def _attending(
    request: PageRequest, sitting: Sitting, ignored: Collection[int]
) -> dict[int, set[str]]:
    """Return who is expected at each other meeting of that time."""
    outlines = request.site.sessions.schedule().outlines
    starts = datetime.fromisoformat(sitting.starts)
    attending = {
        number: {key for key, roles in outlines[number].roles.items() if roles & ATTENDING}
        for number in overlapping(outlines, starts, datetime.fromisoformat(sitting.ends))
        if number not in ignored
    }
    absent = select(invitations).where(
        invitations.c.session.in_(attending),
        invitations.c.reply.in_((Reply.DECLINED, Reply.SUBSTITUTE)),
    )
    for row in request.db.execute(absent):
        attending[row.session].discard(row.person)
    return attending
