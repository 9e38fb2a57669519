"""Receives, moderates and answers comments."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, NamedTuple

from sqlalchemy import exists, select

from hub.clock import localtime
from hub.errors import UserError
from office.consultations import queries
from office.consultations.rules import State, Verdict
from office.consultations.tables import answers, comments
from office.privacy.detection import flagged_kinds, mask_flagged
from office.privacy.redaction import Writer, mask_writer
from office.submissions import store
from office.submissions.tables import submissions

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Connection, Row

    from hub.settings import Settings
    from office.kit.changes import Change

NAMED = "named"  # the detail of a submission that says that its sender wants to be named


class Wording(NamedTuple):
    """A comment's words and the name under which they would appear."""

    text: str
    author: str = ""
    private_name: str = ""

    @property
    def masked(self) -> str:
        """The text without personal data, as a proposal to the moderator."""
        return mask_flagged(mask_writer(Writer(name=self.private_name), self.text))

    @property
    def is_flagged(self) -> bool:
        return self.masked != self.text or bool(set(flagged_kinds([self.author])) - {"name"})


def receive(tx: Change, submission: int, consultation: int, part: str) -> None:
    """Queue a citizen's comment for moderation, if the period has not ended meanwhile."""
    shown = queries.get(tx.connection, consultation, queries.SHOWN)
    if shown is None or shown.stage(localtime(tx.now).date()) != "open":
        raise UserError("consultations.too_late")
    own = {"consultation": consultation, "submission": submission, "part": part}
    tx.connection.execute(comments.insert().values(**own, state=State.WAITING, at=tx.now))


def enter(tx: Change, consultation: int, part: str, wording: Wording) -> int:
    """Add a comment that came on paper. Whoever types it approves it."""
    new = comments.insert().values(consultation=consultation, part=part, at=tx.now)
    new = new.values(text=wording.text, author=wording.author, **_moderated(tx, State.APPROVED))
    return int(tx.connection.execute(new.returning(comments.c.id)).scalar_one())


def original_of(connection: Connection, settings: Settings, row: Row[Any]) -> Wording:
    """Return what the citizen sent. It is empty for a paper, and once it is erased."""
    sealed = connection.scalar(select(submissions.c.content).filter_by(id=row.submission))
    if not sealed:
        return Wording("")
    content = store.unseal(store.key_of(settings), sealed)
    if content.details.get(NAMED):
        return Wording(content.text, content.name)
    return Wording(content.text, private_name=content.name)


def wording_of(connection: Connection, settings: Settings, row: Row[Any]) -> Wording:
    """Return the words that were approved, or else those that were sent."""
    return Wording(row.text, row.author) if row.text else original_of(connection, settings, row)


def approve(tx: Change, settings: Settings, row: Row[Any], part: str, wording: Wording) -> None:
    if not wording.text:
        raise UserError("consultations.comment_gone")
    sent = original_of(tx.connection, settings, row).text
    if sent:
        edited = sent.split() != wording.text.split()
    else:
        edited = row.edited or bool(row.submission and row.text != wording.text)
    public = {"part": part, "text": wording.text, "author": wording.author, "edited": edited}
    _decide(tx, row, **public, **_moderated(tx, State.APPROVED), reason="")


def reject(tx: Change, row: Row[Any], reason: str) -> None:
    """Keep a comment off the portal, or take it off. Its sender is told the reason."""
    if not reason:
        raise UserError("consultations.need_reason")
    unpublished = {"text": "", "author": ""} if row.submission else {}
    _decide(tx, row, **unpublished, **_moderated(tx, State.REJECTED), reason=reason, answer=None)
    drop_unused_answers(tx.connection, row.consultation)


def answer(
    tx: Change, consultation: int, ids: Collection[int], verdict: Verdict, text: str
) -> None:
    """Give some approved comments one answer, in place of any that they had."""
    new = answers.insert().values(consultation=consultation, verdict=verdict, text=text)
    new = new.values(person=tx.by.actor, at=tx.now).returning(answers.c.id)
    answer = tx.connection.execute(new).scalar_one()
    own = comments.update().filter_by(consultation=consultation, state=State.APPROVED)
    tx.connection.execute(own.where(comments.c.id.in_(ids)).values(answer=answer))
    drop_unused_answers(tx.connection, consultation)


def drop_unused_answers(connection: Connection, consultation: int) -> None:
    used = exists().where(comments.c.answer == answers.c.id)
    connection.execute(answers.delete().filter_by(consultation=consultation).where(~used))


def _moderated(tx: Change, state: State) -> dict[str, object]:
    return {"state": state, "moderator": tx.by.actor, "moderated_at": tx.now}


def _decide(tx: Change, row: Row[Any], **values: object) -> None:
    tx.connection.execute(comments.update().filter_by(id=row.id).values(values))
    if row.submission:
        store.close(tx.connection, row.submission, tx.now)
