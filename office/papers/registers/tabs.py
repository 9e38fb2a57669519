"""The hook by which each register of papers adds its tab."""

from collections.abc import Callable, Iterable
from typing import NamedTuple

from sqlalchemy import Connection

from hub.web.requests import PageRequest
from office.kit.hooks import Hook, Reach


class Tab(NamedTuple):
    label: str  # a catalogue key
    path: str
    papers: int


# Called with a year.
REGISTER_TABS: Hook[Callable[[Connection, PageRequest, int], Iterable[Tab]]] = Hook(Reach.ACTIVE)
