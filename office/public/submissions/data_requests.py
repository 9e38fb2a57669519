"""The register of citizens' requests about their personal data (Decree 356/2025, Article 5).

The office first replies, which confirms receipt, and then decides. Each has its own deadline.
"""

from collections.abc import Sequence
from datetime import date
from enum import StrEnum, auto

from msgspec import Struct, convert
from sqlalchemy import Connection, select

from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.casework.feedback.messages.jobs import post_message
from office.council.deadlines.calculator import Deadlines, load_deadlines
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.shortcuts import or_404
from office.public.submissions import store, targets
from office.public.submissions.mail import tell_sender
from office.public.submissions.tables import erasure_requests, request_notes
from office.public.submissions.targets import RequestTarget

PATH = "/office/erasure"
_REMOVED = ("erased_", "masked_")


class Kind(StrEnum):
    COPY = auto()
    CORRECTION = auto()
    OBJECTION = auto()  # also restriction, withdrawal of consent and protective measures
    ERASURE = auto()


class State(StrEnum):
    WAITING = auto()
    ERASED = auto()
    GRANTED = auto()  # any other kind than an erasure
    REFUSED = auto()
    WITHDRAWN = auto()


REPLY_LIMIT = "data_request_reply"
# The code of each kind's time limit. That of its extension ends in `_extension`.
LIMITS = {
    Kind.COPY: "access_request",
    Kind.CORRECTION: "access_request",
    Kind.OBJECTION: "objection_request",
    Kind.ERASURE: "erasure_request",
}


class DataRequest(Struct, frozen=True, kw_only=True):
    id: int
    kind: Kind
    subject: str
    state: State
    in_person: bool
    asked_on: date
    reply_due: date | None
    replied_on: date | None
    due: date
    extended_on: date | None
    extension_reason: str
    decided_on: date | None
    reason: str
    kept: list[str]

    @property
    def awaits_reply(self) -> bool:
        return self.state is State.WAITING and bool(self.reply_due) and not self.replied_on

    @property
    def next_due(self) -> date:
        """The deadline for the reply until that is given, and then for the decision."""
        return self.reply_due if self.reply_due and self.awaits_reply else self.due

    @property
    def erased(self) -> list[str]:
        """The keys of `kept` that say what an erasure has removed or masked."""
        return [key for key in self.kept if key.partition(".")[2].startswith(_REMOVED)]

    @property
    def stays(self) -> list[str]:
        """The other keys of `kept`. For another kind of request, they say what was done."""
        return [key for key in self.kept if key not in self.erased]

    def can_extend(self, today: date) -> bool:
        return self.state is State.WAITING and not self.extended_on and today <= self.due


def from_row(row: object) -> DataRequest:
    return convert(row, DataRequest, from_attributes=True)


def get(connection: Connection, id: int) -> DataRequest:
    return from_row(or_404(connection.execute(select(erasure_requests).filter_by(id=id)).first()))


def get_waiting(connection: Connection, id: int) -> DataRequest:
    """Return a request, or refuse if it has ended."""
    data_request = get(connection, id)
    if data_request.state is not State.WAITING:
        raise UserError("submissions.decided")
    return data_request


def latest_by_kind(connection: Connection, subject: str) -> dict[Kind, DataRequest]:
    """Return a target's latest request of each kind, the newest first."""
    query = select(erasure_requests).filter_by(subject=subject)
    latest: dict[Kind, DataRequest] = {}
    for data_request in map(
        from_row, connection.execute(query.order_by(erasure_requests.c.id.desc()))
    ):
        latest.setdefault(data_request.kind, data_request)
    return latest


def count_overdue(connection: Connection, today: date) -> int:
    waiting = connection.execute(select(erasure_requests).filter_by(state=State.WAITING))
    return sum(from_row(row).next_due < today for row in waiting)


def parse_kind(typed: str) -> Kind:
    try:
        return Kind(typed)
    except ValueError:
        raise UserError("submissions.unknown_kind") from None


def ask(tx: Change, target: RequestTarget, kind: Kind = Kind.ERASURE, *, in_person: bool) -> int:
    """Enter a request and return its id. If one of this kind already waits, return that one's."""
    earlier = latest_by_kind(tx.connection, target.name).get(kind)
    if earlier and earlier.state is State.WAITING:
        return earlier.id
    today, deadlines = localtime(tx.now).date(), Deadlines(tx.connection)
    days = {"asked_on": today, "due": deadlines.due(LIMITS[kind], today).day}
    if in_person:
        days["replied_on"] = today
    else:
        days["reply_due"] = deadlines.due(REPLY_LIMIT, today).day
    values = {"subject": target.name, "kind": kind, "in_person": in_person, "state": State.WAITING}
    return int(tx.insert(erasure_requests, **values, **days))


def save_note(connection: Connection, settings: Settings, id: int, note: str) -> None:
    """Store what the citizen wrote with a request, encrypted. It replaces any earlier note."""
    sealed = store.seal_content(store.key_of(settings), store.Content(text=note))
    connection.execute(request_notes.delete().filter_by(id=id))
    connection.execute(request_notes.insert().values(id=id, sealed=sealed))


def read_note(connection: Connection, settings: Settings, id: int) -> str:
    """Return what the citizen wrote with a request. The caller must guard a protected sender's."""
    sealed = connection.scalar(select(request_notes.c.sealed).filter_by(id=id))
    return store.unseal(store.key_of(settings), sealed).text


def reply(tx: Change, settings: Settings, id: int) -> None:
    """Confirm to the citizen that the office has taken up their request."""
    data_request = get_waiting(tx.connection, id)
    if data_request.awaits_reply:
        replied_on = data_request.replied_on or localtime(tx.now).date()
        tx.update(erasure_requests, data_request.id, replied_on=replied_on)
        _notify_sender(tx, settings, data_request)


def extended_due(connection: Connection, data_request: DataRequest) -> date:
    """Return the deadline that an extension would set."""
    return (
        load_deadlines(connection)
        .due(f"{LIMITS[data_request.kind]}_extension", data_request.due)
        .day
    )


def extend(tx: Change, settings: Settings, id: int, reason: str) -> None:
    """Move the deadline once, before it has passed, and tell the citizen why."""
    data_request, today = get_waiting(tx.connection, id), localtime(tx.now).date()
    if not data_request.can_extend(today):
        raise UserError("submissions.cannot_extend")
    due = extended_due(tx.connection, data_request)
    tx.update(
        erasure_requests,
        data_request.id,
        replied_on=data_request.replied_on or today,
        due=due,
        extended_on=today,
        extension_reason=reason,
    )
    _notify_sender(tx, settings, data_request)


def decide(
    tx: Change,
    settings: Settings,
    id: int,
    state: State,
    *,
    reason: str = "",
    kept: Sequence[str] = (),
) -> None:
    """End a waiting request with its `reason` or `kept`, and tell the citizen."""
    data_request, today = get_waiting(tx.connection, id), localtime(tx.now).date()
    tx.connection.execute(request_notes.delete().filter_by(id=id))
    tx.update(
        erasure_requests,
        data_request.id,
        replied_on=data_request.replied_on or today,
        state=state,
        decided_on=today,
        reason=reason,
        kept=list(kept),
    )
    _notify_sender(tx, settings, data_request)


def withdraw(tx: Change, target: RequestTarget, kind: Kind) -> None:
    """End a target's waiting request of this kind, if there is one, at the citizen's wish."""
    data_request = latest_by_kind(tx.connection, target.name).get(kind)
    if data_request and data_request.state is State.WAITING:
        tx.connection.execute(request_notes.delete().filter_by(id=data_request.id))
        today = localtime(tx.now).date()
        tx.update(erasure_requests, data_request.id, state=State.WITHDRAWN, decided_on=today)


def _notify_sender(tx: Change, settings: Settings, data_request: DataRequest) -> None:
    target = targets.load(tx.connection, data_request.subject)
    if target and target.kind == targets.SUBMISSION:
        tell_sender(tx.connection, settings, target.id, tx.now)
    elif target:
        post_message(tx.connection, settings, target.id, "data_request", tx.now)


def get_request(request: PageRequest) -> DataRequest:
    return get(request.db, parse_id(request.path["id"]))
