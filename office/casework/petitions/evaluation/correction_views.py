"""Corrects the wording of an answer that was sent. The result and the deadlines stay."""

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import UserError
from hub.web.requests import PageRequest
from office.casework.petitions import store
from office.casework.petitions.evaluation.forms import CorrectionForm
from office.casework.petitions.evaluation.operations import answers_to
from office.casework.petitions.evaluation.permissions import is_own
from office.casework.petitions.permissions import EVALUATE
from office.casework.petitions.store import get_petition
from office.casework.petitions.tables import Petition, PetitionAnswer, answers
from office.decisions.record.transcripts.erasure import OVERWRITE
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.jobs import enqueue
from office.kit.lists import ListColumn
from office.kit.redaction import redact_texts
from office.kit.register.history import format_history
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.kit.shortcuts import or_404
from office.text.privacy.detection import mask_flagged
from office.text.privacy.forms import may_send

PATH = f"{store.PATH}/{{id}}/answers/{{answer}}"
COLUMNS = (
    ListColumn("text", "answering.text"),
    ListColumn("claim_reason", "answering.claim_reason"),
    ListColumn("notation", "answering.notation"),
    ListColumn("verdict", "evaluation.remark"),
)
NAMES = [column.name for column in COLUMNS]


def page(request: PageRequest) -> Response:
    petition, answer = _get_answer(request.db, request)
    story = format_history(request, answers, answer.id, COLUMNS)
    form = _form(request, answer)
    if request.form:
        _is_accepted(request, form)
    values = {"petition": petition, "answer": answer, "saved": "saved" in request.query}
    values["forgets"] = "forget" in request.form
    story = [entry for entry in story if entry.differences]
    return render(request, "evaluation/correction.html", form=form, story=story, **values)


def save(request: PageRequest) -> Response:
    """Save the correction. With `forget`, also mask personal data in the earlier wordings."""

    def work(tx: Change) -> int | None:
        _, answer = _get_answer(tx.connection, request)
        form = _form(request, answer)
        if not _is_accepted(request, form):
            return None
        if request.form.get("forget"):
            redact_texts(tx, answers, answer.id, NAMES, mask_flagged)
            enqueue(tx.connection, OVERWRITE)
        tx.update(answers, answer.id, **form.data)
        return answer.id

    # Leaving a field should not wait for the write lock.
    saved = None if "check" in request.form else run_idempotent(request, work)
    return request.redirect(f"{request.user.path}?saved") if saved else page(request)


def _is_accepted(request: PageRequest, form: CorrectionForm) -> bool:
    """Return whether the form is valid and may be saved.

    The answering body will read the text unmasked, so the user must confirm any personal data in
    it. That is skipped for a `check`, which only validates.
    """
    return form.accepted() and ("check" in request.form or may_send(form, "text", request.form))


def _form(request: PageRequest, answer: PetitionAnswer) -> CorrectionForm:
    form = CorrectionForm(request.user.language, request.form or None, answer.as_dict())
    form.text.required = bool(answer.text)  # an imported result has only a remark
    return form


def _get_answer(connection: Connection, request: PageRequest) -> tuple[Petition, PetitionAnswer]:
    """Return the petition and answer that the URL names. A body may not correct its own."""
    petition = get_petition(connection, request, EVALUATE)
    if is_own(actor_of(request), petition):
        raise UserError("evaluation.own_answer")
    given = {row.id: row for row in answers_to(connection, petition.id)}
    return petition, or_404(given.get(parse_id(request.path["answer"])))
