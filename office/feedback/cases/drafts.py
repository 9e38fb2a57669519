"""Each person's draft of an answer. It is saved whatever has become of the case meanwhile."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from office.feedback import answers as feedback_answers
from office.feedback import store
from office.feedback.cases.forms import DECLINED, AnswerForm
from office.feedback.rules import AnswerState
from office.feedback.tables import answers, photos

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping

    from hub.web.requests import PageRequest
    from office.feedback.cases.roles import Hold
    from office.kit.changes import Change


class CaseTexts:
    """What has been written on a case, as one visitor may see it."""

    def __init__(self, request: PageRequest, connection: Connection, hold: Hold) -> None:
        self.ask, self.hold = request, hold
        query = select(answers).filter_by(feedback=hold.case["id"]).order_by(answers.c.id.desc())
        every, body = connection.execute(query).mappings().all(), hold.body.body
        if hold.link:  # the centre has not approved what other bodies wrote
            every = [answer for answer in every if answer["body"] == body]
        drafts = [row for row in every if row["state"] == AnswerState.DRAFT]
        rows = (
            draft
            for draft in drafts
            if (draft["owner"], draft["body"]) == (hold.author.actor, body)
        )
        self.draft = next(rows, None)
        self.given = [] if hold.lost else [row for row in every if row not in drafts]
        self.left = [] if hold.lost else [draft for draft in drafts if draft["body"] != body]
        last = max(self.given, key=lambda row: (row["day"], row["id"]), default=None)
        mends = last and hold.open and (last["state"], last["body"]) == (AnswerState.RETURNED, body)
        self.start = self.draft or (last if mends else None)

    def form(self) -> AnswerForm:
        """Return the form as it was sent, or as the draft or the returned answer has it."""
        start, language = self.start, self.ask.user.language
        if "text" in self.ask.form or start is None:
            return AnswerForm(language, self.ask.form if "text" in self.ask.form else None)
        claim = DECLINED if start["declines"] else "done"
        return AnswerForm(language, {"text": start["text"], "team": start["team"], "claim": claim})

    def save(self, tx: Change, form: AnswerForm) -> RowMapping:
        """Keep a validated form, even a text that is too long to send."""
        said = {entry.name: entry.typed for entry in (form.text, form.team)}
        # Answers follow each other by their ids, so a draft that one has overtaken begins anew.
        is_last = self.draft and all(row["id"] < self.draft["id"] for row in self.given)
        draft = self.draft["id"] if self.draft and is_last else self._begin(tx)
        tx.update(answers, draft, **said, declines=form.claim.data == DECLINED)
        return store.read(tx.connection, draft, answers)

    def _begin(self, tx: Change) -> int:
        """A returned answer or an older draft hands its photos on."""
        draft = feedback_answers.draft(tx, self.hold.case["id"], "")
        tx.update(answers, draft, **self.hold.body._asdict())
        if self.start:
            tx.connection.execute(
                photos.update().filter_by(answer=self.start["id"]).values(answer=draft)
            )
        if self.draft:
            tx.delete(answers, self.draft["id"])
        return draft
