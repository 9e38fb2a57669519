"""The page of one case with its answer: for the lead, and for the centre that writes for it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.auth import accounts
from hub.catalogue import text
from hub.errors import UserError
from hub.web.security import WITH_POSITION
from office.feedback import answers as feedback_answers
from office.feedback import dispatch, reopening, store
from office.feedback.cases import proof
from office.feedback.cases.drafts import CaseTexts
from office.feedback.cases.forms import DECLINED
from office.feedback.cases.roles import hold_of
from office.feedback.photos.storage import photos_of
from office.feedback.positions import public_position
from office.feedback.rules import AnswerState, State, Step
from office.feedback.tables import answers, photos, steps
from office.kit.acts import is_resubmission, run_idempotent
from office.kit.changes import change, revisions
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.tables.cells import format_value as day_written

if TYPE_CHECKING:
    from sqlalchemy import RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.feedback.cases.forms import AnswerForm
    from office.feedback.cases.roles import Hold
    from office.kit.changes import Change


def page(
    request: PageRequest, form: AnswerForm | None = None, refusal: UserError | None = None
) -> Response:
    with request.site.office.connect() as connection:
        hold = hold_of(request, connection)
        written, case = CaseTexts(request, connection, hold), hold.case
        query = select(steps).filter_by(feedback=case["id"]).order_by(steps.c.id)
        story = () if hold.lost else connection.execute(query).mappings().all()
        pictures = () if hold.lost else photos_of(connection, case["id"])
        rows = proof.of(connection, written.start)
        barred = reopening.barred(connection, case, hold.author.actor, request.now)
    form = form or written.form()
    if "text" in request.form and not form.errors:
        form.validate()  # or what no field can read would be shown as empty
    form.team.required = True  # only "will not be done" needs none
    values = {"hold": hold, "case": case, "written": written, "form": form, "refusal": refusal}
    values |= {"steps": story, "pictures": pictures, "own": rows, "today": request.today}
    values |= {"lacks_proof": not hold.lost and proof.is_missing(case)}
    values |= {
        "query": request.query,
        "sent": request.form,
        "barred": "" if hold.on_paper else barred,
    }
    values["assignee"] = barred and accounts.names(request.site.auth).get(case["person"])
    # A link may be forwarded, and the exact position may be the reporter's home.
    values["position"] = public_position(case) if hold.link else (case["lat"], case["lon"])
    response = render(request, "cases/case.html", **values)
    if not hold.on_paper:
        response.headers.update(WITH_POSITION)
    return response


def act(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        hold, again = hold_of(request, connection), is_resubmission(connection, request)
    if again:
        return request.redirect(hold.home)
    acts = {"undo": _undo, "proof": _hand_in_proof}
    try:
        return acts.get(request.form.get("act", ""), _save)(request, hold)
    except UserError as error:
        return page(request, refusal=error)


def _save(request: PageRequest, hold: Hold) -> Response:
    """Keep the draft with its photos first, so that no refusal costs any of it."""
    digests, unfit = proof.keep_uploads(request, hold.case["id"])
    with change(request.site.office, hold.author, request.now) as tx:
        written = CaseTexts(request, tx.connection, hold := hold_of(request, tx.connection))
        (form := written.form()).validate()
        draft, removed = written.save(tx, form), parse_id(request.form.get("remove", ""))
        tx.connection.execute(photos.delete().filter_by(answer=draft["id"], id=removed))
        unfit = proof.add(tx, draft, digests, proof.distance(request, hold.case)) or unfit
        has_photo = bool(proof.of(tx.connection, draft))
    if unfit or any(entry.process_errors for entry in form):
        return page(request, form, unfit)
    if request.form.get("act") != "send" or not hold.open:
        return request.redirect(f"{hold.home}?saved=1")
    if not _complete(request, hold, form):
        return page(request, form)
    if not (has_photo or form.claim.data == DECLINED or request.form.get("no_photo")):
        raise UserError("cases.photo_or_tick")
    done = run_idempotent(request, lambda tx: _send(tx, request, draft, form), hold.author)
    return request.redirect(f"{hold.home}?done={done}")


def _complete(request: PageRequest, hold: Hold, form: AnswerForm) -> bool:
    if form.claim.data != DECLINED and not form.team.data:
        form.team.errors = [text(form.language, "parts.required")]
    since = hold.case["reopened_on"] or hold.case["received_on"]
    if hold.on_paper and form.day.data and not since <= form.day.data <= request.today:
        form.day.errors = [text(form.language, "cases.paper_day_between", day=day_written(since))]
    return not form.errors


def _send(tx: Change, request: PageRequest, draft: RowMapping, form: AnswerForm) -> int:
    hold, case = hold_of(request, tx.connection), draft["feedback"]
    if request.form.get("body") != hold.body.body:
        raise UserError("cases.other_lead", body=hold.body.body)
    if hold.case["state"] == State.ASKING:  # it was solved without the reply
        dispatch.resume(tx, case, "")
    feedback_answers.send(tx, draft["id"], on_paper=hold.on_paper)
    if hold.on_paper and form.day.data:
        tx.update(answers, draft["id"], day=form.day.data)
        store.amend(tx, case, stopped_on=form.day.data)
    return tx.id


def _undo(request: PageRequest, hold: Hold) -> Response:
    """Take an answer back to its draft, until the centre has acted on it."""
    asked, sent = parse_id(request.form.get("undo", "")), (hold.case["id"], AnswerState.SENT)
    with change(request.site.office, hold.author, request.now) as tx:
        done = (
            revision.after
            for revision in revisions(tx.connection, asked)
            if revision.table == answers.name
        )
        if not any(entry and (entry["feedback"], entry["state"]) == sent for entry in done):
            raise UserError("data.not_yours")
        tx.undo(asked)
    return request.redirect(hold.home)


def _hand_in_proof(request: PageRequest, hold: Hold) -> Response:
    if hold.lost:
        raise UserError("feedback.moved_on")
    digests, unfit = proof.keep_uploads(request, hold.case["id"])
    if unfit or not digests:
        raise unfit or UserError("cases.choose_photo")

    def work(tx: Change) -> str:
        proof.submit_proof(tx, hold.case["id"], digests, proof.distance(request, hold.case))
        return Step.PROOF_SENT

    run_idempotent(request, work, hold.author)
    return request.redirect(hold.home)
