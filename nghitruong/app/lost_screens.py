"""Track lost screens across hubs, so that desks and the technician's page agree."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from itertools import chain
from typing import TYPE_CHECKING

from hub.app.devices import NO_NAMES, Device, MissingDevices, merge_devices
from hub.meeting.base import SECOND

if TYPE_CHECKING:
    from nghitruong.app.live import LiveMeeting
    from nghitruong.app.monitor import Report

SILENT = 3 * SECOND  # another hub that has not reported for so long is not live


class LostScreens:
    """This hub's missing screens by session, and the other hubs' latest reports."""

    def __init__(self) -> None:
        self.missing: defaultdict[int, MissingDevices] = defaultdict(MissingDevices)
        self._reports: dict[str, Report] = {}
        self._bus_down_at = 0  # when the bus was last down

    def on_report(self, report: Report) -> None:
        """Store another hub's report."""
        self._reports[report.look.hub] = report
        if report.session is not None:
            self.missing[report.session].found_elsewhere(report.devices, report.look.at)

    def elsewhere(self, session: int, now: int) -> Iterator[Device]:
        """Yield the screens of a session as the other live hubs report them."""
        for report in self._reports.values():
            if report.session == session and now - report.look.at < SILENT:
                yield from report.devices

    def displays(self) -> set[str]:
        """Return the displays that are not at this hub: lost, or at another."""
        lost = (device for missing in self.missing.values() for device in missing.gone())
        elsewhere = (device for report in self._reports.values() for device in report.devices)
        return {device.person for device in chain(lost, elsewhere) if device.kind == "hall"}

    def update(self, meetings: Mapping[int, LiveMeeting], now: int, *, bus_down: bool) -> None:
        """Update each meeting's lost tablets.

        They are unknown while the bus is down, and until the other hubs have had time to report.
        """
        if bus_down:
            self._bus_down_at = now
        self._inherit(now)
        for number, missing in self.missing.items():
            live = meetings.get(number)
            missing.prune(live.fanout.screens if live else (), now)
        known = abs(now - self._bus_down_at) >= SILENT
        for number, live in meetings.items():
            live.presence.set_lost(self._lost_tablets(number, now) if known else None)

    def _lost_tablets(self, session: int, now: int) -> dict[str, int]:
        missing = self.missing[session].devices(now, NO_NAMES)
        return {
            device.person: device.since
            for device in merge_devices([*missing, *self.elsewhere(session, now)])
            if device.state == "lost" and device.kind == "tablet"
        }

    def _inherit(self, now: int) -> None:
        for hub, report in list(self._reports.items()):
            if now - max(report.look.at, self._bus_down_at) >= SILENT:
                del self._reports[hub]
                if report.session is not None:
                    self.missing[report.session].inherit(report.devices, report.look.at)
