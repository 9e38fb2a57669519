"""The people of the current session as search finds them."""

from collections.abc import Iterator
from urllib.parse import quote

from hub.meeting.sitting.namesakes import told_apart
from hub.web.asking import Ask
from office.kit.search.sources import Hit, joined
from office.session.visiting import current


def people(ask: Ask) -> Iterator[Hit]:
    """Yield everybody, to be found by name, office, delegate group, seat or code."""
    if found := current(ask):
        seats = {seat.id: seat.label or seat.id for seat in found.meeting.plan.seats}
        for one in told_apart(found.meeting).values():
            group = found.meeting.groups.get(one.group or "")
            about = joined(
                one.title, group.name if group else "", seats.get(one.seat or ""), one.id
            )
            yield Hit(one.name, f"{found.path}/people/{quote(one.id)}", about)
