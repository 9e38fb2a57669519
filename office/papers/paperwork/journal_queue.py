"""The issued papers whose requests have yet to reach a meeting's journal, and how they stand.

Only a hub writes to a journal, and a job without one may issue a paper. So the requests stay stored
until `journal_updates.py` has made them.
"""

from collections.abc import Iterator

import msgspec
from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, select

from hub.catalogue import text
from hub.errors import UserError
from hub.web.rendering import error_message
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.registry import implementations_of
from office.kit.roles import ORGANIZERS_AND_CHAIR
from office.kit.today import Todo
from office.papers.outgoing.hooks import CORRECTED_PAPERS
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.paperwork.answers import ChangeRequest, decode_answers
from office.papers.paperwork.store import stored_text
from office.papers.paperwork.tables import journal_updates


class Refusal(Struct, frozen=True):
    reason: str
    values: dict[str, str | int] = {}


class QueuedUpdate(Struct, frozen=True):
    """An edition in force whose requests the journal has not taken."""

    paper: int
    kind: str
    session: int
    notation: str
    link: str
    refusal: Refusal | None

    def describe(self, language: str) -> str:
        """Say that the change is still waiting, or why it was refused."""
        if self.refusal is None:
            return text(language, "paperwork.update_waiting", number=self.notation)
        reason = error_message(language, UserError(self.refusal.reason, **self.refusal.values))
        return text(language, "paperwork.update_refused", number=self.notation, reason=reason)


def requests_of(connection: Connection, subject: str) -> dict[str, ChangeRequest]:
    """Return the changes of the record that a paper asks for, by field key."""
    return decode_answers(stored_text(connection, subject).answers).requests


def queue_update(tx: Change, paper: OutgoingPaper, kind: str) -> None:
    """Queue the changes that a newly issued paper asks of its meeting's journal, if any."""
    if requests_of(tx.connection, paper.subject):
        tx.connection.execute(journal_updates.insert().values(paper=paper.id, kind=kind))


def queued_updates(connection: Connection, *where: ColumnElement[bool]) -> list[QueuedUpdate]:
    """Return the waiting updates, the oldest first. Annulled and corrected papers have none."""
    query = (
        select(journal_updates, *outgoing.c["session", "notation", "link"])
        .join_from(journal_updates, outgoing)
        .where(outgoing.c.state == State.ISSUED, *where)
        .where(
            *(outgoing.c.id.not_in(corrected) for corrected in implementations_of(CORRECTED_PAPERS))
        )
        .order_by(journal_updates.c.paper)
    )
    return [
        QueuedUpdate(
            row.paper, row.kind, row.session, row.notation, row.link, _refusal(row.refusal)
        )
        for row in connection.execute(query)
    ]


def _refusal(stored: str) -> Refusal | None:
    return msgspec.json.decode(stored, type=Refusal) if stored else None


def queued_update(connection: Connection, paper: int) -> QueuedUpdate | None:
    return next(iter(queued_updates(connection, journal_updates.c.paper == paper)), None)


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield a to-do for each update that waits or was refused, to the meeting's organizers."""
    updates = queued_updates(request.db)
    language = request.user.language
    for update in updates:
        if request.user.roles_in(update.session) & ORGANIZERS_AND_CHAIR:
            is_refused = update.refusal is not None
            yield Todo(
                title=text(language, "paperwork.update_todo"),
                detail=update.describe(language),
                path=update.link,
                act=text(language, "registers.open"),
                urgent=is_refused,
                running=not is_refused,
            )
