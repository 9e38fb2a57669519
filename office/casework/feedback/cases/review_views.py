"""The centre compares an answer with the report, and publishes or returns it."""

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.feedback import additions, store
from office.casework.feedback import answers as feedback_answers
from office.casework.feedback.cases import proof
from office.casework.feedback.cases.forms import ReviewForm
from office.casework.feedback.photos.storage import awaits_review, photos_of
from office.casework.feedback.previews import preview_url
from office.casework.feedback.rules import AnswerState, State, format_code
from office.casework.feedback.tables import answers, cases
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.text.privacy.detection import require_confirmation

OFFICIAL_LANGUAGE = "vi"  # what a body is told, whichever language the clerk has chosen


class Review:
    """The answer that waits, or else the last one published, with the photos of both sides."""

    def __init__(self, connection: Connection, id: int) -> None:
        self.case = store.get_case(connection, id)
        self.waits = self.case.state == State.REVIEWING
        state = AnswerState.SENT if self.waits else AnswerState.PUBLISHED
        self.answer = feedback_answers.last_answer(connection, id, state)
        self.before = [photo for photo in photos_of(connection, id) if photo.answer is None]
        self.after = proof.photos_of_answer(connection, self.answer)
        self.unjudged = [photo for photo in (*self.after, *self.before) if awaits_review(photo)]
        self.passed = any(photo.covered for photo in self.after)
        self.lacks_proof = proof.is_missing(self.case)
        # The decision is refused if any of this has changed since the clerk saw the page.
        self.seen = fingerprint_of([self.answer and self.answer.id, self.waits, self.passed])


def page(
    request: PageRequest, form: ReviewForm | None = None, refusal: UserError | None = None
) -> Response:
    id, settings = parse_id(request.path["id"]), request.site.auth.settings
    others = select(cases.c.id).filter_by(state=State.REVIEWING).where(cases.c.id != id)
    review = Review(request.db, id)
    following = request.db.scalar(others.order_by(cases.c.first_due).limit(1))
    reused = proof.reused_files(request.db, review.answer)
    added = additions.list_unread_remarks(request.db, id)
    form = form or _form(request, review)
    form.why.required = True  # to return an answer, as its label says
    values = {"review": review, "case": review.case, "form": form, "following": following}
    values |= {"code": format_code(review.case.code), "today": request.today, "refusal": refusal}
    values |= {"reused": reused, "added": added}
    values["preview"] = settings.portal_url and preview_url(settings, id, request.now)
    return render(request, "cases/review.html", **values)


def _form(request: PageRequest, review: Review) -> ReviewForm:
    """Return the review form. The answer's wording can be edited only while it awaits review.

    The form's `beside` are further texts that the clerk's tick for personal data confirms.
    """
    stored = review.answer.as_dict() if review.answer else {}
    form = ReviewForm(request.user.language, request.form or None, stored)
    if review.waits:
        form.beside = form.text.data, form.team.data
    else:
        del form["text"], form["team"]
    return form


def decide(request: PageRequest) -> Response:
    review = Review(request.db, parse_id(request.path["id"]))
    form = _form(request, review)
    accepted = form.accepted()
    if accepted and request.form.get("act") == "return" and not form.why.data:
        form.why.errors, accepted = [text(form.language, "parts.required")], False
    if not accepted:
        return page(request, form)
    try:
        run_idempotent(request, lambda tx: _apply_decision(tx, request, form))
    except UserError as error:
        return page(request, form, error)
    following = "photos" if request.form.get("act") == "photos" else "review"
    return request.redirect(f"{store.PATH}/{review.case.id}/{following}")


def _apply_decision(tx: Change, request: PageRequest, form: ReviewForm) -> str:
    case_id, action = parse_id(request.path["id"]), request.form.get("act", "")
    review = Review(tx.connection, case_id)
    if review.seen != request.form.get("seen"):
        raise UserError("cases.look_again")
    if action in ("publish", "accept") and review.unjudged:
        raise UserError("cases.photos_first")
    if action == "publish" and review.waits and review.case.public:
        require_confirmation(form.texts, request.form)
    if review.waits and review.answer:
        tx.update(answers, review.answer.id, text=form.text.data, team=form.team.data)
    reason = form.why.data or text(OFFICIAL_LANGUAGE, "cases.proof_wanted")
    if action == "publish":
        feedback_answers.publish(tx, case_id)
    elif action == "accept":
        proof.accept(tx, case_id)
    elif action in ("return", "proof"):
        return_to_lead = feedback_answers.send_back if review.waits else proof.ask_for
        return_to_lead(tx, case_id, reason)
    return action
