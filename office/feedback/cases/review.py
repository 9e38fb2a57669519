"""The centre sets an answer beside the report, and publishes or returns it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from hub.meeting.base import Refused
from office.feedback import records, resolving
from office.feedback.cases import proof
from office.feedback.cases.forms import ReviewForm
from office.feedback.photos.keeping import is_unjudged, photos_of
from office.feedback.previews import preview_url
from office.feedback.rules import AnswerState, State, in_pairs
from office.feedback.tables import answers, cases
from office.kit.acts import act_once
from office.kit.form_marks import mark_of
from office.kit.rendering import show
from office.kit.written import id_in
from office.privacy.detection import require_confirmation

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

OFFICIAL = "vi"  # what a body is told, whichever language the clerk has chosen


class Review:
    """The answer that waits, or else the last one published, with the photos of both sides."""

    def __init__(self, connection: Connection, id: int) -> None:
        self.case = records.read(connection, id)
        self.waits = self.case["state"] == State.REVIEWING
        state = AnswerState.SENT if self.waits else AnswerState.PUBLISHED
        self.answer = resolving.last_answer(connection, id, state)
        self.before = [it for it in photos_of(connection, id) if it["answer"] is None]
        self.after = proof.of(connection, self.answer)
        self.unjudged = [it for it in (*self.after, *self.before) if is_unjudged(it)]
        self.passed = any(it["covered"] for it in self.after)
        self.lacks_proof = proof.is_missing(self.case)
        # What the clerk decides on: the key that they press says whether it counts as proof.
        self.seen = mark_of([self.answer and self.answer["id"], self.waits, self.passed])


def page(ask: Ask, form: ReviewForm | None = None, refusal: Refused | None = None) -> Response:
    id, settings = id_in(ask.path["id"]), ask.site.doors.settings
    others = select(cases.c.id).filter_by(state=State.REVIEWING).where(cases.c.id != id)
    with ask.site.office.connect() as connection:
        review = Review(connection, id)
        following = connection.scalar(others.order_by(cases.c.first_due).limit(1))
        reused = proof.seen_before(connection, review.answer)
    form = form or _form(ask, review)
    form.why.required = True  # to return an answer, as its label says
    values = {"review": review, "case": review.case, "form": form, "following": following}
    values |= {"code": in_pairs(review.case["code"]), "today": ask.today, "refusal": refusal}
    values |= {"reused": reused}
    values["preview"] = settings.portal_url and preview_url(settings, id, ask.now)
    return show(ask, "cases/review.html", 400 if refusal or form.errors else 200, **values)


def _form(ask: Ask, review: Review) -> ReviewForm:
    form = ReviewForm(ask.here.language, ask.form or None, review.answer or {})
    if not review.waits:
        del form["text"], form["team"]
    return form


def decide(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        review = Review(connection, id_in(ask.path["id"]))
    form = _form(ask, review)
    accepted = form.accepted()
    if accepted and ask.form.get("act") == "return" and not form.why.data:
        form.why.errors, accepted = [text(form.language, "parts.required")], False
    if not accepted:
        return page(ask, form)
    try:
        act_once(ask, lambda c: _act(c, ask, form))
    except Refused as refusal:
        return page(ask, form, refusal)
    following = "photos" if ask.form.get("act") == "photos" else "review"
    return ask.go(f"{records.PATH}/{review.case['id']}/{following}")


def _act(c: Change, ask: Ask, form: ReviewForm) -> str:
    case, act = id_in(ask.path["id"]), ask.form.get("act", "")
    review = Review(c.connection, case)
    if review.seen != ask.form.get("seen"):
        raise Refused("cases.look_again")
    if act in ("publish", "accept") and review.unjudged:
        raise Refused("cases.photos_first")
    if act == "publish" and review.waits and review.case["public"]:
        require_confirmation([form.text.data, form.team.data], ask.form)
    if review.waits and review.answer:
        c.update(answers, review.answer["id"], text=form.text.data, team=form.team.data)
    why = form.why.data or text(OFFICIAL, "cases.proof_wanted")
    if act == "publish":
        resolving.publish(c, case)
    elif act == "accept":
        proof.accept(c, case)
    elif act in ("return", "proof"):
        (resolving.send_back if review.waits else proof.ask_for)(c, case, why)
    return act
