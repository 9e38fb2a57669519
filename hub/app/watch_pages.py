"""The technician's page: how the hubs, the displays and the tablets fare, second by second."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

import msgspec
from msgspec import Struct
from msgspec.structs import replace
from starlette.responses import Response
from starlette.routing import Route

from hub.app.devices import STATES, Device
from hub.app.watching import KEPT, Look
from hub.auth.backups import Backups
from hub.catalogue import catalogue
from hub.meeting.eyes import Eyes
from hub.meeting.shapes import CopiesShape
from hub.meeting.sitting.copies import copies_shape
from hub.meeting.sitting.hours import clock_shape
from hub.meeting.state.hour_state import ClockShape
from hub.web.asking import Ask, shown
from office.kit.rendering import show

if TYPE_CHECKING:
    from starlette.requests import Request

    from hub.app.house import House
    from hub.app.hybrid import Hybrid
    from hub.meeting.state.meeting import Meeting

SHOWN = re.compile(r"watch\.|words\.(?:clock|span|wall)_")
EVERY_MS = 1000
DIGITS = 20
PLOTS = ("screens", "commit_ms", "fanout_ms", "loop_ms")


class Now(Struct, frozen=True, kw_only=True):
    """What the page asks for each second; `looks` are those after the moment it has."""

    now: int
    hub: str
    session: str
    reached: str  # where tablets come in
    looks: dict[str, list[Look]]
    devices: list[Device]
    copies: CopiesShape | None = None
    copy_missing: bool = False
    backups: Backups | None = None  # none where nothing real is recorded
    clock: ClockShape | None = None
    disk: str = ""  # what keeps the record's disk from taking anything
    damaged: bool = False
    media_port_taken: int = 0
    wall: str = ""  # why the hall would not hear those afar, or `frozen`


class WatchPages:
    """The page and what it asks for."""

    def __init__(self, house: House) -> None:
        self._house = house

    def page(self, ask: Ask) -> Response:
        """Show the page; its figures come by themselves."""
        words = catalogue(ask.here.language).items()
        own = {key.partition(".")[2]: text for key, text in words if SHOWN.match(key)}
        return show(
            ask,
            "accounts/watch.html",
            words=own,
            states=STATES,
            plots=PLOTS,
            every=EVERY_MS,
            kept=KEPT,
        )

    async def now(self, request: Request) -> Response:
        """Answer with what is new; on the loop, where nothing changes meanwhile."""
        given = request.query_params.get("after", "")
        after = int(given) if given.isdecimal() and len(given) < DIGITS else 0
        return Response(msgspec.json.encode(self._now(after)), media_type="application/json")

    def _now(self, after: int) -> Now:
        watch, current, now = self._house.watch, self._house.current(), self._house.clock.now()
        after = after if after <= now else 0  # the clock was set back meanwhile
        looks = {
            hub: [one for one in kept if one.at > after] for hub, kept in watch.looks().items()
        }
        return Now(
            now=now,
            hub=watch.hub,
            session=current.keeper.meeting.session.name if current else "",
            reached=self._house.settings.public_origins[0],
            looks=looks,
            devices=watch.devices(),
            copies=_named(current.keeper.meeting) if current else None,
            copy_missing=current is not None and current.copying.missing,
            backups=watch.backups if current and current.keeper.meeting.mark is None else None,
            clock=clock_shape(current.keeper.meeting) if current else None,
            disk=self._house.hindrance.disk or "",
            damaged=self._house.record.damaged,
            media_port_taken=self._house.media.steering.port_taken if self._house.media else 0,
            wall=_wall_trouble(current.hybrid) if current and current.hybrid else "",
        )


def _wall_trouble(hybrid: Hybrid) -> str:
    told = hybrid.hearing.seen_by(Eyes.TECHNICIAN)
    if told.needed and told.loudspeaker != "plays":
        return told.loudspeaker
    return "frozen" if told.frozen else ""


def _named(meeting: Meeting) -> CopiesShape | None:
    """Return what is known of the copies; who has decided is told by name."""
    told = copies_shape(meeting)
    person = None if told is None else meeting.people.get(told.by or "")
    return told if told is None or person is None else replace(told, by=person.name)


def watch_routes(house: House) -> list[Route]:
    """Return the routes; they need `app.state.site`, and the guard before them."""
    pages = WatchPages(house)
    return [
        Route("/watch", shown(pages.page), methods=["GET"]),
        Route("/watch/now", pages.now, methods=["GET"]),
    ]
