"""The page of one case with its answer: for the lead, and for the centre that writes for it."""

from starlette.responses import Response

from hub.auth import accounts
from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from hub.web.security import WITH_POSITION
from office.casework.feedback import answers as feedback_answers
from office.casework.feedback import dispatch, reopening, store
from office.casework.feedback.cases import proof
from office.casework.feedback.cases.drafts import VisibleAnswers
from office.casework.feedback.cases.forms import DECLINED, AnswerForm
from office.casework.feedback.cases.merged_words import merged_emergencies, merged_words
from office.casework.feedback.cases.roles import CaseAccess, get_access
from office.casework.feedback.photos.storage import photos_of
from office.casework.feedback.positions import public_position
from office.casework.feedback.rules import AnswerState, State, Step
from office.casework.feedback.tables import CaseAnswer, answers, photos
from office.kit.acts import is_resubmission, run_idempotent
from office.kit.changes import Change, change, revisions
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.tabular.cells import format_value as day_written


def page(
    request: PageRequest, form: AnswerForm | None = None, refusal: UserError | None = None
) -> Response:
    access = get_access(request, request.db)
    written, case = VisibleAnswers(request, request.db, access), access.case
    history = () if access.lost else store.list_steps(request.db, case.id)
    pictures = () if access.lost else photos_of(request.db, case.id)
    merged = () if access.lost else merged_words(request.db, case.id)
    emergencies = () if access.lost else merged_emergencies(request.db, case.id)
    own_photos = proof.photos_of_answer(request.db, written.start)
    barred = reopening.why_cannot_answer(request.db, case, access.author.actor, request.now)
    form = form or written.form()
    if "text" in request.form and not form.errors:
        form.validate()  # or what no field can read would be shown as empty
    form.team.required = True  # only "will not be done" needs none
    values = {"access": access, "case": case, "written": written, "form": form, "refusal": refusal}
    values |= {"steps": history, "pictures": pictures, "own": own_photos, "today": request.today}
    values |= {"merged": merged, "lacks_proof": not access.lost and proof.is_missing(case)}
    values |= {
        "emergencies": emergencies,
        "query": request.query,
        "sent": request.form,
        "barred": "" if access.on_paper else barred,
    }
    values["assignee"] = barred and accounts.names(request.site.auth).get(case.person)
    # A link may be forwarded, and the exact position may be the reporter's home.
    values["position"] = public_position(case) if access.link else case.position
    response = render(request, "cases/case.html", **values)
    if not access.on_paper:
        response.headers.update(WITH_POSITION)
    return response


def act(request: PageRequest) -> Response:
    """Handle the submitted page: save or send the answer, undo sending, or add proof."""
    access, is_repeated = get_access(request, request.db), is_resubmission(request.db, request)
    if is_repeated:
        return request.redirect(access.home)
    handlers = {"undo": _undo, "proof": _hand_in_proof}
    try:
        return handlers.get(request.form.get("act", ""), _save)(request, access)
    except UserError as error:
        return page(request, refusal=error)


def _save(request: PageRequest, access: CaseAccess) -> Response:
    """Save the draft and its photos, then send it if the visitor asked for that.

    Saving comes first, so that a refusal loses nothing.
    """
    digests, photo_error = proof.store_uploads(request, access.case.id)
    with change(request.site.office, access.author, request.now) as tx:
        access = get_access(request, tx.connection)
        written = VisibleAnswers(request, tx.connection, access)
        form = written.form()
        form.validate()
        draft, removed = written.save(tx, form), parse_id(request.form.get("remove", ""))
        tx.connection.execute(photos.delete().filter_by(answer=draft.id, id=removed))
        photo_error = (
            proof.add(tx, draft, digests, proof.distance(request, access.case)) or photo_error
        )
        has_photo = bool(proof.photos_of_answer(tx.connection, draft))
    if photo_error or any(entry.process_errors for entry in form):
        return page(request, form, photo_error)
    if request.form.get("act") != "send" or not access.open:
        return request.redirect(f"{access.home}?saved=1")
    if not _validate_for_sending(request, access, form):
        return page(request, form)
    if not (has_photo or form.claim.data == DECLINED or request.form.get("no_photo")):
        raise UserError("cases.photo_or_tick")
    done = run_idempotent(request, lambda tx: _send(tx, request, draft, form), access.author)
    return request.redirect(f"{access.home}?done={done}")


def _validate_for_sending(request: PageRequest, access: CaseAccess, form: AnswerForm) -> bool:
    """Return whether an answer is ready to send, and add to the form what is wrong."""
    if form.claim.data != DECLINED and not form.team.data:
        form.team.errors = [text(form.language, "parts.required")]
    since = access.case.reopened_on or access.case.received_on
    if access.on_paper and form.day.data and not since <= form.day.data <= request.today:
        form.day.errors = [text(form.language, "cases.paper_day_between", day=day_written(since))]
    return not form.errors


def _send(tx: Change, request: PageRequest, draft: CaseAnswer, form: AnswerForm) -> int:
    """Send the draft to the centre, and return the id of the change for its undo."""
    access, case_id = get_access(request, tx.connection), draft.feedback
    if request.form.get("body") != access.body.body:
        raise UserError("cases.other_lead", body=access.body.body)
    if access.case.state == State.ASKING:  # it was solved without the reply
        dispatch.resume(tx, case_id, "")
    feedback_answers.send(tx, draft.id, on_paper=access.on_paper)
    if access.on_paper and form.day.data:
        tx.update(answers, draft.id, day=form.day.data)
        store.amend(tx, case_id, stopped_on=form.day.data)
    return tx.id


def _undo(request: PageRequest, access: CaseAccess) -> Response:
    change_id = parse_id(request.form.get("undo", ""))
    sent_answer = access.case.id, AnswerState.SENT
    with change(request.site.office, access.author, request.now) as tx:
        changed_answers = (
            revision.after
            for revision in revisions(tx.connection, change_id)
            if revision.table == answers.name
        )
        if not any(
            entry and (entry["feedback"], entry["state"]) == sent_answer
            for entry in changed_answers
        ):
            raise UserError("data.not_yours")
        tx.undo(change_id)
    return request.redirect(access.home)


def _hand_in_proof(request: PageRequest, access: CaseAccess) -> Response:
    if access.lost:
        raise UserError("feedback.moved_on")
    digests, photo_error = proof.store_uploads(request, access.case.id)
    if photo_error or not digests:
        raise photo_error or UserError("cases.choose_photo")

    def work(tx: Change) -> str:
        proof.submit_proof(tx, access.case.id, digests, proof.distance(request, access.case))
        return Step.PROOF_SENT

    run_idempotent(request, work, access.author)
    return request.redirect(access.home)
