"""The page on which a petition is answered.

The visitor is an official of the body (agency) that must answer, the holder of a secret link, or a
clerk who copies a written answer.
"""

from typing import Any

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NOT_FOUND, NotFound, UserError
from hub.web.requests import PageRequest
from office.casework.petitions import enclosures, store
from office.casework.petitions.answering import operations
from office.casework.petitions.answering.access import Answerer, answerer
from office.casework.petitions.answering.evidence import EVIDENCE
from office.casework.petitions.answering.forms import AnswerForm, PaperForm
from office.casework.petitions.answering.rules import NEEDS, takes_answer
from office.casework.petitions.merged import further_words, merged_into, places_of
from office.casework.petitions.rules import State
from office.casework.petitions.tables import Petition, PetitionAnswer, answers, petitions
from office.council.deadlines.calculator import load_deadlines
from office.council.deadlines.rules import rule_on
from office.kit.changes import Change, change
from office.kit.confirm import read_reason
from office.kit.files.evidence import IMAGE_TYPES
from office.kit.formats import parse_id
from office.kit.shortcuts import or_404
from office.kit.text import gist
from office.sessions.documents.redaction.outbound import send_outbound

GONE = (NOT_FOUND, "answering.not_here")


def page(request: PageRequest) -> Response:
    return _render_page(answerer(request))


def _form(visitor: Answerer, stored: PetitionAnswer | None) -> AnswerForm:
    kind = PaperForm if visitor.on_paper else AnswerForm
    initial = stored.as_dict() if stored else None
    if initial and initial["state"] != operations.DRAFT:  # a returned answer needs a new day
        initial["day"] = None
    return kind(visitor.ask.user.language, visitor.ask.form or None, initial)


def _render_page(
    visitor: Answerer, form: AnswerForm | None = None, refusal: UserError | None = None
) -> Response:
    today = localtime(visitor.ask.now).date()
    petition = visitor.petition(visitor.ask.db)
    given = operations.list_body_answers(visitor.ask.db, petition)
    files = EVIDENCE.of(visitor.ask.db, (entry.id for entry in given))
    values = _petition_context(visitor.ask.db, petition)
    values["judged"] = rule_on(load_deadlines(visitor.ask.db).rules, "petition_evaluation", today)
    start = operations.answer_to_edit(given, petition)
    form = form or _form(visitor, start)
    values |= {
        "open": takes_answer(petition.state, petition.result),
        "given": [entry for entry in given if entry.state != operations.DRAFT],
        "files": files,
        "attached": [entry for entry in files if start and entry.row_id == str(start.id)],
    }
    for name, field in form.fields.items():  # a draft needs none, yet none is "optional"
        field.required = name != "notation"
    fixed = {"needs": NEEDS, "pictures": IMAGE_TYPES, "today": today}
    return visitor.show("answer.html", row=petition, form=form, refusal=refusal, **values, **fixed)


def _petition_context(connection: Connection, petition: Petition) -> dict[str, Any]:
    merged = merged_into(connection, [petition.id])[petition.id]
    return {
        "places": places_of(petition, merged),
        "further_words": further_words(petition, merged),
        "enclosed": enclosures.list_enclosed(connection, petition),
        "letter": store.find_transfer_paper(connection, petition),
        "gist": gist(petition.text),
    }


def save(request: PageRequest) -> Response:
    visitor = answerer(request)
    petition = visitor.petition(request.db)
    given = operations.list_body_answers(request.db, petition)
    if _is_resubmitted(visitor, petition, given):
        return request.redirect(_path_after_sending(visitor, petition))
    try:
        start = operations.answer_to_edit(given, petition)
        uploads, unfit = EVIDENCE.keep_uploads(request, start.id if start else 0)
        with change(request.site.office, visitor.by, request.now) as tx:
            form, draft = _save_draft(tx, visitor, uploads)
        if form is not None or unfit:
            return _render_page(visitor, form, refusal=unfit)
        if request.form.get("act") != "send":
            return request.redirect(f"{visitor.path(petition.id)}?saved=1")
        with change(request.site.office, visitor.by, request.now) as tx:
            operations.send(tx, _get_answerable(tx, visitor), draft)
    except UserError as error:
        return _render_page(visitor, refusal=error)
    return request.redirect(f"{_path_after_sending(visitor, petition)}?done={tx.id}")


def _path_after_sending(visitor: Answerer, petition: Petition) -> str:
    return visitor.path(petition.id) if visitor.on_paper else visitor.home


def _is_resubmitted(visitor: Answerer, petition: Petition, given: list[PetitionAnswer]) -> bool:
    waiting = given[0].text if given and petition.state == State.ANSWERED else None
    return bool(_form(visitor, None).data["text"] == waiting)


def _get_answerable(tx: Change, visitor: Answerer) -> Petition:
    petition = visitor.petition(tx.connection)
    if not takes_answer(petition.state, petition.result):
        raise UserError("petitions.moved_on")
    return petition


def _save_draft(
    tx: Change, visitor: Answerer, uploads: list[tuple[str, str]]
) -> tuple[AnswerForm | None, int]:
    """Save the draft. Return the form if it has errors, and the draft's id.

    Uploaded files are kept in any case.
    """
    petition, typed = _get_answerable(tx, visitor), visitor.ask.form
    draft = operations.open_draft(tx, petition)
    EVIDENCE.amend(tx, draft, uploads, typed.get("remove", ""))
    given = operations.list_body_answers(tx.connection, petition)
    form = _form(visitor, operations.answer_to_edit(given, petition))
    proofs, today = len(EVIDENCE.of(tx.connection, [draft])), localtime(tx.now).date()
    is_sending = typed.get("act") == "send"
    if not form.accepted() or (is_sending and not form.complete(petition, proofs, today)):
        return form, draft
    if is_sending and not visitor.on_paper and _is_unchanged(tx, petition, draft, form):
        form["text"].errors = [text(form.language, "answering.unmended")]
        return form, draft
    tx.update(answers, draft, **({"day": None} | form.data))
    return None, draft


def _is_unchanged(tx: Change, petition: Petition, draft: int, form: AnswerForm) -> bool:
    given = operations.list_body_answers(tx.connection, petition)
    last = next((answer for answer in given if answer.id != draft), None)
    if last is None or petition.state != State.RETURNED:
        return False
    new_files, old_files = (
        {entry.file for entry in EVIDENCE.of(tx.connection, [answer])}
        for answer in (draft, last.id)
    )
    returned, names = last.as_dict(), ("text", "claim", NEEDS.get(last.claim, "text"))
    return new_files <= old_files and all(
        form.data[name] == returned[name] for name in names if name in returned
    )


def download_file(request: PageRequest) -> Response:
    visitor = answerer(request)
    given = operations.list_body_answers(request.db, visitor.petition(request.db))
    return EVIDENCE.send(request, (answer.id for answer in given))


def download_enclosure(request: PageRequest) -> Response:
    enclosed = enclosures.list_enclosed(request.db, answerer(request).petition(request.db))
    wanted = parse_id(request.path["file"])
    file = or_404(next((file for file in enclosed if file.id == wanted), None))
    return send_outbound(request, file.file, file.name)


def download_letter(request: PageRequest) -> Response:
    paper = store.find_transfer_paper(request.db, answerer(request).petition(request.db))
    if not (paper and paper.pdf):
        raise NotFound
    return send_outbound(request, paper.pdf, f"{paper.notation}.pdf")


def decline(request: PageRequest) -> Response:
    visitor, error = answerer(request), None
    try:
        if request.form:
            with change(request.site.office, visitor.by, request.now) as tx:
                petition = visitor.petition(tx.connection)
                operations.decline(tx, petition, read_reason(request))
            after = f"/{petition.id}" if visitor.on_paper else f"?done={tx.id}"
            return request.redirect(visitor.home + after)
    except UserError as refused:
        if refused.reason in GONE:  # as when the form came twice
            return request.redirect(visitor.home)
        error = refused
    petition = visitor.petition(request.db)
    return visitor.show("decline.html", row=petition, refusal=error)


def undo(request: PageRequest) -> Response:
    visitor = answerer(request)
    with change(request.site.office, visitor.by, request.now) as tx:
        petition = operations.take_back(tx, parse_id(request.form.get("undo", "")))
        if not tx.connection.scalar(
            select(petitions.c.id).filter_by(id=petition).where(visitor.theirs)
        ):
            raise UserError("data.not_yours")
    return request.redirect(visitor.path(petition))
