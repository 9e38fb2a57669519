"""Lists the coming meetings of somebody who leaves a post.

A meeting's participants follow from who holds which post, so no successor is chosen for these.
"""

from collections.abc import Iterator
from datetime import date, timedelta

from msgspec.structs import replace
from sqlalchemy import Connection

from hub.catalogue import text
from hub.meeting.sitting.lapses import JOBS
from office.kit.holdings import Departure, Held, Holding
from office.kit.tabular.cells import format_value
from office.planning.calendars import store

AHEAD = timedelta(days=90)


def _find(_: Connection, departure: Departure) -> Iterator[Held]:
    """Yield the leaver's coming entries. Titles that the user may not know of are hidden."""
    request, person = departure.request, departure.person
    user_query = store.query_for(request, departure.day, departure.day + AHEAD)
    schedule = request.site.sessions.schedule()
    roles = {
        number: schedule.listed_roles(person, number, departure.before.roles & JOBS)
        for number in schedule.order
    }
    entries = store.own_entries(replace(user_query, actor=departure.before, roles=roles))
    known = {entry.key for entry in store.council_entries(user_query)} if entries else set()
    left = {post.unit_name for post in departure.before.posts if post.unit in departure.left_units}
    unnamed = text(request.user.language, "calendars.held_private")
    for entry in entries:
        if not entry.cancelled and not entry.key.startswith("reception-"):  # a holding of its own
            day = format_value(date.fromisoformat(entry.starts[:10]))
            yield Held(
                id=entry.key,
                title=f"{day} · {entry.title if entry.key in known else unnamed}",
                lost=departure.keeps_nothing or not left.isdisjoint(entry.bodies),
            )


MEETINGS = Holding(label="calendars.held", find=_find, unowned="calendars.held_follows")
