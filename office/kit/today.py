"""The items that a feature package adds to the "today" page (Việc hôm nay)."""

from collections.abc import Mapping
from datetime import date, time

from msgspec import Struct


class Todo(Struct, frozen=True, kw_only=True):
    """A translated to-do item, shown only to users who may open `path`."""

    title: str
    path: str
    act: str  # the label of the primary button while this item is the most urgent
    detail: str = ""
    due: date | None = None  # the real deadline, if there is one; of several things, the earliest
    hour: time | None = None
    until: time | None = None  # an appointment is under way, not late, from `hour` until then
    appointment: bool = False  # somebody attends it, so on its day it stands in the calendar
    urgent: bool = False  # it is blocking people now, so it sorts first
    waiting: bool = False  # it is somebody else's turn
    running: bool = False  # the server is working on it for the user
    backlog: bool = False  # overdue work that was brought in; Today joins all these in one line
    parts: tuple[Todo, ...] = ()  # of that line
    dismiss: str = ""  # a form sent to this address removes the to-do


class Panel(Struct, frozen=True):
    """A panel below the to-dos. Its template receives `values` as `panel`."""

    template: str
    values: Mapping[str, object]
    in_calendar: bool = False  # it is a row among the appointments instead
