"""Each person's draft of an answer. It is saved whatever has become of the case meanwhile."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from office.feedback import records, resolving
from office.feedback.cases.forms import DECLINED, AnswerForm
from office.feedback.rules import AnswerState
from office.feedback.tables import answers, photos

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping

    from hub.web.asking import Ask
    from office.feedback.cases.holding import Hold
    from office.kit.changes import Change


class Written:
    """What has been written on a case, as one visitor may see it."""

    def __init__(self, ask: Ask, connection: Connection, hold: Hold) -> None:
        self.ask, self.hold = ask, hold
        found = select(answers).filter_by(feedback=hold.case["id"]).order_by(answers.c.id.desc())
        every, body = connection.execute(found).mappings().all(), hold.body.body
        drafts = [it for it in every if it["state"] == AnswerState.DRAFT]
        own = (it for it in drafts if (it["owner"], it["body"]) == (ask.session.person, body))
        self.draft = next(own, None)
        self.given = [] if hold.lost else [it for it in every if it not in drafts]
        self.left = [] if hold.lost else [it for it in drafts if it["body"] != body]
        last = max(self.given, key=lambda it: (it["day"], it["id"]), default=None)
        mends = last and hold.open and (last["state"], last["body"]) == (AnswerState.RETURNED, body)
        self.start = self.draft or (last if mends else None)

    def form(self) -> AnswerForm:
        """Return the form as it was sent, or as the draft or the returned answer has it."""
        start, language = self.start, self.ask.here.language
        if "text" in self.ask.form or start is None:
            return AnswerForm(language, self.ask.form if "text" in self.ask.form else None)
        claim = DECLINED if start["declines"] else "done"
        return AnswerForm(language, {"text": start["text"], "team": start["team"], "claim": claim})

    def save(self, c: Change, form: AnswerForm) -> RowMapping:
        """Keep a validated form, and as much as fits of a text that is too long."""
        said = {it.name: it.typed[: it.longest] for it in (form.text, form.team)}
        # Answers follow each other by their ids, so a draft that one has overtaken begins anew.
        is_last = self.draft and all(it["id"] < self.draft["id"] for it in self.given)
        draft = self.draft["id"] if self.draft and is_last else self._begin(c)
        c.update(answers, draft, **said, declines=form.claim.data == DECLINED)
        return records.read(c.connection, draft, answers)

    def _begin(self, c: Change) -> int:
        """A returned answer or an older draft hands its photos on."""
        draft = resolving.draft(c, self.hold.case["id"], "")
        c.update(answers, draft, **self.hold.body._asdict())
        if self.start:
            c.connection.execute(
                photos.update().filter_by(answer=self.start["id"]).values(answer=draft)
            )
        if self.draft:
            c.delete(answers, self.draft["id"])
        return draft
