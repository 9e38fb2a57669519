"""The centre sets an answer beside the report, and publishes or returns it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from hub.errors import UserError
from office.feedback import additions, store
from office.feedback import answers as feedback_answers
from office.feedback.cases import proof
from office.feedback.cases.forms import ReviewForm
from office.feedback.photos.storage import is_unjudged, photos_of
from office.feedback.previews import preview_url
from office.feedback.rules import AnswerState, State, format_code
from office.feedback.tables import answers, cases
from office.kit.acts import run_idempotent
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.privacy.detection import require_confirmation

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

OFFICIAL = "vi"  # what a body is told, whichever language the clerk has chosen


class Review:
    """The answer that waits, or else the last one published, with the photos of both sides."""

    def __init__(self, connection: Connection, id: int) -> None:
        self.case = store.read(connection, id)
        self.waits = self.case["state"] == State.REVIEWING
        state = AnswerState.SENT if self.waits else AnswerState.PUBLISHED
        self.answer = feedback_answers.last_answer(connection, id, state)
        self.before = [photo for photo in photos_of(connection, id) if photo["answer"] is None]
        self.after = proof.of(connection, self.answer)
        self.unjudged = [row for row in (*self.after, *self.before) if is_unjudged(row)]
        self.passed = any(row["covered"] for row in self.after)
        self.lacks_proof = proof.is_missing(self.case)
        # What the clerk decides on: the key that they press says whether it counts as proof.
        self.seen = fingerprint_of([self.answer and self.answer["id"], self.waits, self.passed])


def page(
    request: PageRequest, form: ReviewForm | None = None, refusal: UserError | None = None
) -> Response:
    id, settings = parse_id(request.path["id"]), request.site.auth.settings
    others = select(cases.c.id).filter_by(state=State.REVIEWING).where(cases.c.id != id)
    with request.site.office.connect() as connection:
        review = Review(connection, id)
        following = connection.scalar(others.order_by(cases.c.first_due).limit(1))
        reused = proof.seen_before(connection, review.answer)
        added = additions.waiting(connection, id)
    form = form or _form(request, review)
    form.why.required = True  # to return an answer, as its label says
    values = {"review": review, "case": review.case, "form": form, "following": following}
    values |= {"code": format_code(review.case["code"]), "today": request.today, "refusal": refusal}
    values |= {"reused": reused, "added": added}
    values["preview"] = settings.portal_url and preview_url(settings, id, request.now)
    return render(request, "cases/review.html", **values)


def _form(request: PageRequest, review: Review) -> ReviewForm:
    form = ReviewForm(request.user.language, request.form or None, review.answer or {})
    if review.waits:
        form.beside = form.text.data, form.team.data
    else:
        del form["text"], form["team"]
    return form


def decide(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        review = Review(connection, parse_id(request.path["id"]))
    form = _form(request, review)
    accepted = form.accepted()
    if accepted and request.form.get("act") == "return" and not form.why.data:
        form.why.errors, accepted = [text(form.language, "parts.required")], False
    if not accepted:
        return page(request, form)
    try:
        run_idempotent(request, lambda tx: _act(tx, request, form))
    except UserError as error:
        return page(request, form, error)
    following = "photos" if request.form.get("act") == "photos" else "review"
    return request.redirect(f"{store.PATH}/{review.case['id']}/{following}")


def _act(tx: Change, request: PageRequest, form: ReviewForm) -> str:
    case, action = parse_id(request.path["id"]), request.form.get("act", "")
    review = Review(tx.connection, case)
    if review.seen != request.form.get("seen"):
        raise UserError("cases.look_again")
    if action in ("publish", "accept") and review.unjudged:
        raise UserError("cases.photos_first")
    if action == "publish" and review.waits and review.case["public"]:
        require_confirmation(form.texts, request.form)
    if review.waits and review.answer:
        tx.update(answers, review.answer["id"], text=form.text.data, team=form.team.data)
    reason = form.why.data or text(OFFICIAL, "cases.proof_wanted")
    if action == "publish":
        feedback_answers.publish(tx, case)
    elif action == "accept":
        proof.accept(tx, case)
    elif action in ("return", "proof"):
        (feedback_answers.send_back if review.waits else proof.ask_for)(tx, case, reason)
    return action
