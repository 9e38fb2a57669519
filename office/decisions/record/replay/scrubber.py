"""How the page words a moment, and where things stand on its scrubber."""

from urllib.parse import urlencode

from hub.catalogue import text
from hub.clock import localtime
from hub.meeting.base import HALL, SECOND
from office.decisions.record.event_names import key_of_event
from office.decisions.record.replay.shapes import Block, EventRow, Moment, ReplayQuery, Screen
from office.kit.formats import format_weekday

TICK_MINUTES = (1, 2, 5, 10, 15, 30, 60, 120, 240, 720, 1440)
MOST_TICKS = 7
MARGIN = 3  # per cent at both ends, where an hour's figures would be cut off


class MomentFormatter:
    def __init__(self, moment: Moment, query: ReplayQuery, path: str, language: str) -> None:
        self._moment, self._query, self._language = moment, query, language
        self._shown = moment.scrubber.shown
        self.path = path

    def link(self, **changes: object) -> str:
        query, moment = self._query, self._moment
        when = {"at": self.iso(moment.hour)} if moment.by_hour else {"event": moment.number}
        where = {"screen": query.screen, "room": query.room, "person": query.person}
        values = {**({} if "event" in changes else when), **where, **changes}
        del values["room" if values["screen"] == Screen.TABLET else "person"]
        parameters = {key: value for key, value in values.items() if value not in ("", HALL)}
        return f"{self.path}?{urlencode(parameters, safe=':')}"

    def clock(self, hour: int, form: str = "%H:%M:%S") -> str:
        return f"{localtime(hour):{form}}"

    def iso(self, hour: int) -> str:
        return self.clock(hour, "%Y-%m-%dT%H:%M:%S")

    def day(self, hour: int) -> str:
        return format_weekday(self._language, localtime(hour).date(), 0)

    def label(self, row: EventRow) -> str:
        """Return the name of a listed event, or else of its category, such as voting."""
        category, name = row.kind.split()
        key = key_of_event(name, f"replay.of_{category}", "replay.of_sitting")
        return text(self._language, key, count=row.count)

    def current(self) -> int:
        rows = self._moment.rows
        begun = (row.number for row in rows if row.number - row.count < self._moment.number)
        return max(begun, default=0)

    def x(self, hour: int) -> float:
        """Return where an hour stands on the scrubber, in per cent."""
        share = (hour - self._shown.since) / max(1, self._shown.until - self._shown.since)
        return round(100 * min(1, max(0, share)), 2)

    def width(self, block: Block) -> float:
        return round(max(0.15, self.x(block.until) - self.x(block.since)), 2)

    def ticks(self) -> list[int]:
        since, until = self._shown.since, self._shown.until
        steps = (minutes * 60 * SECOND for minutes in TICK_MINUTES)
        step = next((value for value in steps if until - since <= value * MOST_TICKS), None)
        hours = range(since - since % step, until, step) if step else ()
        return [hour for hour in hours if MARGIN < self.x(hour) < 100 - MARGIN]
