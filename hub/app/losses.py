"""Which screens are lost, over all hubs: desks and the technician's page are told the same."""

from __future__ import annotations

from collections import defaultdict
from itertools import chain
from typing import TYPE_CHECKING

from hub.app.devices import NOBODY, Missing, agreed
from hub.meeting.base import SECOND

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from hub.app.devices import Device
    from hub.app.live import LiveMeeting
    from hub.app.watching import Report

SILENT = 3 * SECOND  # another hub that has not reported for so long is not live


class Losses:
    """What this hub misses in each session, and what the others have reported last."""

    def __init__(self) -> None:
        self.missing: defaultdict[int, Missing] = defaultdict(Missing)
        self._reports: dict[str, Report] = {}
        self._deaf_at = 0  # when the bus last did not carry

    def hear(self, report: Report) -> None:
        """Take in which screens another hub has, and misses."""
        self._reports[report.look.hub] = report
        if report.session is not None:
            self.missing[report.session].found(report.devices, report.look.at)

    def elsewhere(self, session: int, now: int) -> Iterator[Device]:
        """Yield the screens of a session as the other live hubs report them."""
        for report in self._reports.values():
            if report.session == session and now - report.look.at < SILENT:
                yield from report.devices

    def displays(self) -> set[str]:
        """Return the displays that are not at this hub: lost, or at another."""
        lost = (one for missing in self.missing.values() for one in missing.gone())
        afar = (one for report in self._reports.values() for one in report.devices)
        return {one.person for one in chain(lost, afar) if one.kind == "hall"}

    def look(self, meetings: Mapping[int, LiveMeeting], now: int, *, hearing: bool) -> None:
        """Tell each meeting's desks; unless we are `hearing`, a silent hub is not a dead one."""
        if not hearing:
            self._deaf_at = now
        self._inherit(now)
        for number, missing in self.missing.items():
            live = meetings.get(number)
            missing.look(live.audience.screens if live else (), now)
            if live:
                known = agreed([*missing.devices(now, NOBODY), *self.elsewhere(number, now)])
                lost = (one for one in known if one.state == "lost" and one.kind == "tablet")
                live.presence.miss({one.person: one.since for one in lost})

    def _inherit(self, now: int) -> None:
        for hub, report in list(self._reports.items()):
            if now - max(report.look.at, self._deaf_at) >= SILENT:
                del self._reports[hub]
                if report.session is not None:
                    self.missing[report.session].inherit(report.devices, report.look.at)
