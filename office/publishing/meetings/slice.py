"""Tells the office when the portal would send people to a meeting that has changed."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.catalogue import text
from office.kit.changes import change
from office.kit.slice import Slice
from office.kit.today import Todo
from office.publishing import editions
from office.publishing.meetings.offers import draft_of, planned
from office.publishing.meetings.public import MEETINGS, coming
from office.registers.demo import CLERK

if TYPE_CHECKING:
    from collections.abc import Iterator

    from hub.web.asking import Ask
    from hub.web.visit import Site


def today(ask: Ask) -> Iterator[Todo]:
    with ask.site.office.connect() as connection:
        shown = coming(connection, ask.now)
        true = set(planned(connection, ask.now) if shown else ())
    if stale := [it for it in shown if replace(it, version=0, published=None) not in true]:
        yield Todo(
            title=text(ask.here.language, "delegates.outdated", count=len(stale)),
            path=f"/office/publishing?kind={MEETINGS}",
            act=text(ask.here.language, "delegates.publish_again"),
        )


def publish_demo_meetings(site: Site) -> None:
    with change(site.office, CLERK, site.now()) as c:
        for it in planned(c.connection, c.now):
            editions.publish(c, MEETINGS, it.key, draft_of(it))


SLICE = Slice(today=today, demo=publish_demo_meetings)
