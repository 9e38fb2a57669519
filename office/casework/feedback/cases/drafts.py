"""Loads and saves each person's draft answer. It is saved even if the case has moved on."""

from sqlalchemy import Connection, select

from hub.web.requests import PageRequest
from office.casework.feedback import answers as feedback_answers
from office.casework.feedback import store
from office.casework.feedback.cases.forms import DECLINED, AnswerForm
from office.casework.feedback.cases.roles import CaseAccess
from office.casework.feedback.rules import AnswerState
from office.casework.feedback.tables import CaseAnswer, answers, photos
from office.kit.changes import Change
from office.kit.database.records import fetch_all


class VisibleAnswers:
    """The answers and drafts of a case that one visitor may see.

    `draft` is the visitor's own, `sent` are the answers that are no longer drafts, and
    `former_drafts` were left by earlier leads. `start` fills the form: the visitor's draft, or else
    the answer that was returned.
    """

    def __init__(self, request: PageRequest, connection: Connection, access: CaseAccess) -> None:
        self.request, self.access = request, access
        body = access.body.body
        query = select(answers).filter_by(feedback=access.case.id).order_by(answers.c.id.desc())
        visible = fetch_all(connection, CaseAnswer, query)
        if access.link:  # the centre has not approved what other bodies wrote
            visible = [answer for answer in visible if answer.body == body]
        drafts = [answer for answer in visible if answer.state == AnswerState.DRAFT]
        author = access.author.actor, body
        self.draft = next((draft for draft in drafts if (draft.owner, draft.body) == author), None)
        self.sent = [] if access.lost else [answer for answer in visible if answer not in drafts]
        self.former_drafts = (
            [] if access.lost else [draft for draft in drafts if draft.body != body]
        )
        last = max(self.sent, key=lambda answer: (answer.day, answer.id), default=None)
        was_returned = last and (last.state, last.body) == (AnswerState.RETURNED, body)
        self.start = self.draft or (last if was_returned and access.open else None)

    def form(self) -> AnswerForm:
        start, language = self.start, self.request.user.language
        if "text" in self.request.form or start is None:
            return AnswerForm(language, self.request.form if "text" in self.request.form else None)
        claim = DECLINED if start.declines else "done"
        return AnswerForm(language, {"text": start.text, "team": start.team, "claim": claim})

    def save(self, tx: Change, form: AnswerForm) -> CaseAnswer:
        """Save a validated form as the visitor's draft, even if its text is too long to send."""
        typed = {field.name: field.typed for field in (form.text, form.team)}
        # Answers follow each other by their ids, so a draft that one has overtaken begins anew.
        is_last = self.draft and all(answer.id < self.draft.id for answer in self.sent)
        draft_id = self.draft.id if self.draft and is_last else self._begin(tx)
        tx.update(answers, draft_id, **typed, declines=form.claim.data == DECLINED)
        return store.get_answer(tx.connection, draft_id)

    def _begin(self, tx: Change) -> int:
        """Start a new draft and return its id. It takes over the photos of `start`."""
        draft_id = feedback_answers.draft(tx, self.access.case.id, "")
        tx.update(answers, draft_id, **self.access.body._asdict())
        if self.start:
            tx.connection.execute(
                photos.update().filter_by(answer=self.start.id).values(answer=draft_id)
            )
        if self.draft:
            tx.delete(answers, self.draft.id)
        return draft_id
