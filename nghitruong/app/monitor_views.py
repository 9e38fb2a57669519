"""The technician's page, with the live status of hubs, displays and tablets."""

import re

import msgspec
from msgspec import Struct
from msgspec.structs import replace
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import Route

from hub.app.devices import STATES, Device
from hub.app.hybrid import HybridMeeting
from hub.auth.backups import Backups
from hub.catalogue import catalogue
from hub.meeting.shapes import CopiesShape
from hub.meeting.sitting.hours import clock_shape
from hub.meeting.sitting.standby import copies_shape
from hub.meeting.state.hour_state import ClockShape
from hub.meeting.state.meeting import Meeting
from hub.meeting.viewers import ViewerKind
from hub.web.requests import PageRequest, get_endpoint
from nghitruong.app.application import Application
from nghitruong.app.monitor import MAX_SAMPLES, Sample
from office.kit.council.profile import call_with_profile
from office.kit.council.store import load_profile
from office.kit.rendering import render

SHOWN = re.compile(r"watch\.|words\.(?:clock|span|wall)_")
EVERY_MS = 1000
DIGITS = 20
PLOTS = ("screens", "commit_ms", "fanout_ms", "loop_ms")


class MediaFault(Struct, frozen=True):
    """The screens that do not reach the media port for one reason."""

    fault: str
    port: int
    names: list[str]


class MonitorStatus(Struct, frozen=True, kw_only=True):
    """The status that the page polls each second. `looks` holds only new samples."""

    now: int
    hub: str
    session: str
    reached: str  # the origin that tablets connect to
    looks: dict[str, list[Sample]]
    devices: list[Device]
    copies: CopiesShape | None = None
    copy_missing: bool = False
    backups: Backups | None = None  # None in a demonstration or rehearsal
    clock: ClockShape | None = None
    disk: str = ""  # why the database's disk is not writable
    damaged: bool = False
    media_port_taken: int = 0
    media_faults: tuple[MediaFault, ...] = ()
    wall: str = ""  # why the hall would not hear remote speakers, or `frozen`


class MonitorViews:
    def __init__(self, app: Application) -> None:
        self._app = app

    def page(self, request: PageRequest) -> Response:
        """Render the page. Its script fetches the figures."""
        return call_with_profile(load_profile(request.site.office), self._render, request)

    def _render(self, request: PageRequest) -> Response:
        words = catalogue(request.user.language).items()
        page_words = {key.partition(".")[2]: text for key, text in words if SHOWN.match(key)}
        return render(
            request,
            "accounts/watch.html",
            words=page_words,
            states=STATES,
            plots=PLOTS,
            every=EVERY_MS,
            kept=MAX_SAMPLES,
        )

    async def now(self, request: Request) -> Response:
        """Return the status. Runs on the event loop, so that it is consistent."""
        raw_value = request.query_params.get("after", "")
        after = int(raw_value) if raw_value.isdecimal() and len(raw_value) < DIGITS else 0
        return Response(msgspec.json.encode(self._status(after)), media_type="application/json")

    def _status(self, after: int) -> MonitorStatus:
        watch = self._app.watch
        current = self._app.current()
        now = self._app.clock.now()
        after = after if after <= now else 0  # the clock was set back meanwhile
        looks = {
            hub: [sample for sample in samples if sample.at > after]
            for hub, samples in watch.looks().items()
        }
        return MonitorStatus(
            now=now,
            hub=watch.hub,
            session=current.processor.meeting.session.name if current else "",
            reached=self._app.settings.public_origins[0],
            looks=looks,
            devices=watch.devices(),
            copies=_copies_with_name(current.processor.meeting) if current else None,
            copy_missing=current is not None and current.copying.missing,
            backups=None if current and current.processor.meeting.mark else watch.backups,
            clock=clock_shape(current.processor.meeting) if current else None,
            disk=self._app.storage_monitor.disk or "",
            damaged=self._app.record.damaged,
            media_port_taken=self._app.media.pool.port_taken if self._app.media else 0,
            media_faults=_media_faults(current.hybrid) if current and current.hybrid else (),
            wall=_wall_trouble(current.hybrid) if current and current.hybrid else "",
        )


def _media_faults(hybrid: HybridMeeting) -> tuple[MediaFault, ...]:
    faults: dict[str, MediaFault] = {}
    for screen, failure in hybrid.unreachable:
        person, fault = hybrid.meeting.people.get(screen.person), failure.fault or ""
        names = faults.setdefault(fault, MediaFault(fault, failure.port, [])).names
        names.append(person.name if person else screen.person)
    return tuple(faults.values())


def _wall_trouble(hybrid: HybridMeeting) -> str:
    audibility = hybrid.hearing.seen_by(ViewerKind.TECHNICIAN)
    if audibility.needed and audibility.loudspeaker != "plays":
        return audibility.loudspeaker
    return "frozen" if audibility.frozen else ""


def _copies_with_name(meeting: Meeting) -> CopiesShape | None:
    """Return the replication state, with the deciding person's name instead of their id."""
    copies = copies_shape(meeting)
    person = None if copies is None else meeting.people.get(copies.by or "")
    return copies if copies is None or person is None else replace(copies, by=person.name)


def monitor_routes(app: Application) -> list[Route]:
    """Return the routes. They need `app.state.site` and the guard middleware."""
    pages = MonitorViews(app)
    return [
        Route("/watch", get_endpoint(pages.page), methods=["GET"]),
        Route("/watch/now", pages.now, methods=["GET"]),
    ]
