"""The hooks by which other packages follow an outgoing paper, and the values that they pass."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from msgspec import Struct
from sqlalchemy import Connection, Engine, Select

from hub.settings import Settings
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.hooks import Hook, Reach
from office.kit.register.history import HistoryEvent
from office.kit.registry import implementations_of
from office.papers.outgoing.tables import OutgoingPaper


class RecipientStatus(Struct, frozen=True):
    shape: str  # a kind of the macro `state`
    words: str
    remark: str = ""


class DeliveryStatus(Struct):
    """What a delivery channel knows about a sent paper beyond the register's own rows."""

    recalled: str = ""
    replaced: str = ""
    replaced_by: int | None = None
    needless: str = ""  # why it is not sent any more; the register sets it
    marks: dict[int, RecipientStatus] = {}  # by the id of a recipient in the register
    heirs: dict[int, str] = {}  # by the same id: the successor that got the paper instead
    called: dict[str, str] = {}  # display names, by a body's identifier

    @property
    def withdrawn(self) -> str:
        """The reasons why the paper is recalled, replaced or no longer sent, or ""."""
        return "; ".join(filter(None, (self.recalled, self.replaced, self.needless)))


class DeliveryChannel(NamedTuple):
    template: str  # has the macros `on_paper`, `is_offered` and `send_strip`
    # Returns the value that these macros get for a paper.
    load: Callable[[Connection, PageRequest, OutgoingPaper], Mapping[str, object]]
    # Returns further entries for a paper's history, oldest first.
    history: Callable[[Connection, OutgoingPaper], list[HistoryEvent]]
    # Gets the `PaperRecipient`s by paper, and a language.
    statuses: Callable[[Connection, Mapping[int, Sequence[Any]], str], dict[int, DeliveryStatus]]
    withdrawn: Select[Any]  # the ids of recalled and replaced papers
    # Returns those of a paper's recipients to whom `send` would send it at the given time.
    reaches: Callable[[Connection, Settings, OutgoingPaper, Sequence[str], int], list[str]]
    send: Callable[
        [Change, Settings, OutgoingPaper], None
    ]  # the signed file alone, on the usual terms


class SigningNote(Struct, frozen=True):
    text: str
    path: str
    label: str


# Called with a paper's id before it is signed or numbered. It may refuse.
BEFORE_SIGNING: Hook[Callable[[Engine, Settings, int], None]] = Hook()
# Called with the same id by the pages on which it is signed.
SIGNING_NOTES: Hook[Callable[[PageRequest, int], Iterable[SigningNote]]] = Hook()
# Returns the slice's page that shows a paper, on its way or issued, to this user.
PAPER_PAGE: Hook[Callable[[PageRequest, OutgoingPaper], str | None]] = Hook(Reach.ACTIVE)
# These three run inside the change. A paper is withdrawn, or returned, before it has a number.
PAPER_ISSUED: Hook[Callable[[Change, OutgoingPaper], None]] = Hook()
PAPER_ANNULLED: Hook[Callable[[Change, OutgoingPaper], None]] = Hook()
PAPER_WITHDRAWN: Hook[Callable[[Change, OutgoingPaper], None]] = Hook()
# Only the first is used.
DELIVERY_CHANNEL: Hook[DeliveryChannel] = Hook(Reach.ACTIVE)
# The ids of issued papers that a later edition replaces.
CORRECTED_PAPERS: Hook[Select[Any]] = Hook()
# `notation` and `day` of the council's papers whose number was typed into the slice.
TYPED_NUMBERS: Hook[Select[*tuple[Any, ...]]] = Hook()
# The ids of papers whose PDF nobody may see.
WITHHELD_PAPERS: Hook[Select[Any]] = Hook(Reach.SECRECY)


def delivery_channel() -> DeliveryChannel | None:
    return next(iter(implementations_of(DELIVERY_CHANNEL)), None)
