"""The people of the upcoming sessions as search finds them."""

from collections.abc import Iterator
from urllib.parse import quote

from hub.meeting.sitting.namesakes import told_apart
from hub.web.requests import PageRequest
from office.kit.search.sources import Hit, joined
from office.sessions.session.access import upcoming_sessions


def people(request: PageRequest) -> Iterator[Hit]:
    seen: set[str] = set()
    for context in (entry for entry in reversed(upcoming_sessions(request)) if entry.roles):
        seats = {seat.id: seat.label or seat.id for seat in context.meeting.plan.seats}
        for person in told_apart(context.meeting).values():
            if person.id in seen:
                continue
            seen.add(person.id)
            group = context.meeting.groups.get(person.group or "")
            about = joined(
                person.title, group.name if group else "", seats.get(person.seat or ""), person.id
            )
            yield Hit(person.name, f"{context.path}/people/{quote(person.id)}", about)
