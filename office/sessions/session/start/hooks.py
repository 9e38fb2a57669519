"""The hook by which other packages add lines to a session's checklist."""

from collections.abc import Callable, Iterable
from enum import IntEnum, auto

from msgspec import Struct

from hub.web.requests import PageRequest
from office.kit.hooks import Hook, Reach
from office.sessions.session.access import SessionContext


class Phase(IntEnum):
    PLAN = auto()
    NOTICE = auto()
    PAPERS = auto()
    HALL = auto()
    SITTING = auto()
    RECORD = auto()
    SIGNING = auto()
    PUBLISHING = auto()
    ARCHIVE = auto()  # once this is done, the list proposes nothing more


class ChecklistItem(Struct, frozen=True, kw_only=True):
    """A line of a session's checklist. Its texts are in the user's language."""

    phase: Phase
    title: str
    detail: str
    act: str  # the label of its button
    path: str
    done: bool
    optional: bool = False  # never proposed as the next step
    progress: tuple[int, int] = (0, 0)  # so many of so many


CHECKLIST: Hook[Callable[[PageRequest, SessionContext], Iterable[ChecklistItem]]] = Hook(
    Reach.ACTIVE
)
