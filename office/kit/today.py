"""What a slice puts on "Việc hôm nay"."""

from collections.abc import Mapping
from datetime import date, time

from msgspec import Struct


class Todo(Struct, frozen=True, kw_only=True):
    """Something to be done, in the reader's language; shown only to those who may open `path`."""

    title: str
    path: str
    act: str  # on the gold key while this is the most urgent
    detail: str = ""
    due: date | None = None  # none: as soon as may be
    hour: time | None = None
    until: time | None = None  # an appointment is under way, not late, from `hour` until then
    urgent: bool = False  # people are held up by it just now: it comes before all else
    waiting: bool = False  # it is somebody else's turn
    running: bool = False  # the server is at it for the visitor


class Panel(Struct, frozen=True):
    """A part of the side column: a template, which finds these values as `panel`."""

    template: str
    values: Mapping[str, object]
