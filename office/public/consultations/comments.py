"""Receives, moderates and answers comments.

A comment that came on paper has none.
"""

from collections.abc import Collection
from typing import NamedTuple

from sqlalchemy import Connection, exists, select

from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from office.kit.changes import Change
from office.public.consultations import queries
from office.public.consultations.rules import State, Verdict
from office.public.consultations.tables import StoredComment, answers, comments
from office.public.submissions import store
from office.public.submissions.tables import submissions
from office.text.privacy.detection import flagged_kinds, mask_flagged
from office.text.privacy.redaction import Writer, mask_writer

NAMED = "named"  # the detail of a submission that says that its sender wants to be named


class Wording(NamedTuple):
    text: str
    author: str = ""
    private_name: str = ""

    @property
    def masked(self) -> str:
        """The text without personal data, as a proposal to the moderator."""
        return mask_flagged(mask_writer(Writer(name=self.private_name), self.text))

    @property
    def is_flagged(self) -> bool:
        """Whether the text may hold personal data, or the author's line more than a name."""
        return self.masked != self.text or bool(set(flagged_kinds([self.author])) - {"name"})


def receive(tx: Change, submission: int, consultation: int, part: str) -> None:
    """Queue a citizen's comment for moderation, if the period has not ended meanwhile."""
    public = queries.get(tx.connection, consultation, queries.SHOWN)
    if public is None or public.stage(localtime(tx.now).date()) != "open":
        raise UserError("consultations.too_late")
    columns = {"consultation": consultation, "submission": submission, "part": part}
    tx.connection.execute(comments.insert().values(**columns, state=State.WAITING, at=tx.now))


def enter(tx: Change, consultation: int, part: str, wording: Wording) -> int:
    """Add a comment that came on paper. Whoever types it approves it."""
    new = comments.insert().values(consultation=consultation, part=part, at=tx.now)
    new = new.values(text=wording.text, author=wording.author, **_moderated(tx, State.APPROVED))
    return int(tx.connection.execute(new.returning(comments.c.id)).scalar_one())


def original_of(connection: Connection, settings: Settings, comment: StoredComment) -> Wording:
    """Return what the citizen sent. It is empty for a paper, and once it is erased."""
    sealed = connection.scalar(select(submissions.c.content).filter_by(id=comment.submission))
    if not sealed:
        return Wording("")
    content = store.unseal(store.key_of(settings), sealed)
    if content.details.get(NAMED):
        return Wording(content.text, content.name)
    return Wording(content.text, private_name=content.name)


def wording_of(connection: Connection, settings: Settings, comment: StoredComment) -> Wording:
    """Return the words that were approved, or else those that were sent."""
    return (
        Wording(comment.text, comment.author)
        if comment.text
        else original_of(connection, settings, comment)
    )


def approve(
    tx: Change, settings: Settings, comment: StoredComment, part: str, wording: Wording
) -> None:
    """Make a comment public in this wording, and note whether it differs from what was sent."""
    if not wording.text:
        raise UserError("consultations.comment_gone")
    sent = original_of(tx.connection, settings, comment).text
    if sent:
        edited = sent.split() != wording.text.split()
    else:
        edited = comment.edited or bool(comment.submission and comment.text != wording.text)
    row = comments.update().filter_by(id=comment.id)
    tx.connection.execute(
        row.values(part=part, text=wording.text, author=wording.author, edited=edited)
    )
    _decide(tx, comment, State.APPROVED)


def reject(tx: Change, comment: StoredComment, reason: str) -> None:
    """Keep a comment off the portal, or take it off. Its sender is told the reason."""
    if not reason:
        raise UserError("consultations.need_reason")
    unpublished = {"text": "", "author": ""} if comment.submission else {}
    row = comments.update().filter_by(id=comment.id)
    tx.connection.execute(row.values(answer=None, **unpublished))
    _decide(tx, comment, State.REJECTED, reason)
    drop_unused_answers(tx.connection, comment.consultation)


def answer(
    tx: Change, consultation: int, ids: Collection[int], verdict: Verdict, text: str
) -> None:
    """Give some approved comments one answer, in place of any that they had."""
    new = answers.insert().values(consultation=consultation, verdict=verdict, text=text)
    new = new.values(person=tx.by.actor, at=tx.now).returning(answers.c.id)
    answer = tx.connection.execute(new).scalar_one()
    approved = comments.update().filter_by(consultation=consultation, state=State.APPROVED)
    tx.connection.execute(approved.where(comments.c.id.in_(ids)).values(answer=answer))
    tx.touch(comments, *ids)
    drop_unused_answers(tx.connection, consultation)


def drop_unused_answers(connection: Connection, consultation: int) -> None:
    used = exists().where(comments.c.answer == answers.c.id)
    connection.execute(answers.delete().filter_by(consultation=consultation).where(~used))


def _moderated(tx: Change, state: State) -> dict[str, object]:
    return {"state": state, "moderator": tx.by.actor, "moderated_at": tx.now}


def _decide(tx: Change, comment: StoredComment, state: State, reason: str = "") -> None:
    """Store a moderator's decision, and close the citizen's submission if there is one."""
    values = _moderated(tx, state) | {"reason": reason}
    tx.connection.execute(comments.update().filter_by(id=comment.id).values(values))
    tx.touch(comments, comment.id)  # the portal follows
    if comment.submission:
        store.close(tx.connection, comment.submission, tx.now)
