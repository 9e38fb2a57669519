"""The pages on which an evaluator goes through the answers, one at a time."""

from datetime import date

from sqlalchemy import Connection
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.download import MEDIA_TYPES
from hub.web.requests import PageRequest
from office.casework.petitions import store
from office.casework.petitions.answering.evidence import evidence_of
from office.casework.petitions.evaluation import operations, queue
from office.casework.petitions.evaluation.forms import EvaluationForm
from office.casework.petitions.evaluation.permissions import is_own
from office.casework.petitions.evaluation.places import places_of
from office.casework.petitions.evaluation.rules import DATED, highlight_answer
from office.casework.petitions.evaluation.undo import just_done, undo
from office.casework.petitions.permissions import EVALUATE
from office.casework.petitions.rules import HAS_ANSWER, Confirmation, State
from office.casework.petitions.tables import Petition, petitions
from office.council.deadlines.calculator import Deadlines, describe_deadline, load_deadlines
from office.kit.acts import run_idempotent, submission_key
from office.kit.changes import Change, version
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import actor_of
from office.kit.tabular.cells import format_value

PATH = f"{store.PATH}/evaluation"


def next_page(request: PageRequest, error: UserError | None = None) -> Response:
    today = localtime(request.now).date()
    waiting = queue.waiting(actor_of(request), today)
    waiting &= queue.reasons(today).get(request.query.get("only", ""), waiting)
    petition = queue.following(request.db, waiting, parse_id(request.query.get("after", "")))
    done = just_done(request)
    if petition and not error:
        carried = f"?done={request.query['done']}" if done else ""
        return request.redirect(f"{store.PATH}/{petition}/evaluate{carried}")
    values = {"done": done, "act": request.query.get("done"), "refusal": error, "more": petition}
    return render(request, "evaluation/none.html", **values)


def take_back(request: PageRequest) -> Response:
    try:
        undo(request)
    except UserError as error:
        return next_page(request, error)
    return request.redirect(f"{store.PATH}/{parse_id(request.form.get('petition', ''))}/evaluate")


def page(
    request: PageRequest, form: EvaluationForm | None = None, refusal: UserError | None = None
) -> Response:
    today, actor = localtime(request.now).date(), actor_of(request)
    petition = _get_petition(request.db, request)
    given = operations.answers_to(request.db, petition.id)
    values: dict[str, object] = {
        "places": places_of(request.db, petition, today),
        "evidence": evidence_of(request.db, (entry.id for entry in given[:1])),
        "position": queue.position(request.db, queue.waiting(actor, today), petition.id),
        "pile": queue.counts(request.db, actor, today),
        "version": version(request.db, petitions, petition.id),
        "done": just_done(request),
        **_describe_deadlines(load_deadlines(request.db), petition, today, request.user.language),
    }
    form = form or EvaluationForm(
        request.user.language, {}, today, given[0].claim_due if given else None
    )
    values |= {
        "petition": petition,
        "answers": given,
        "today": today,
        "refusal": refusal,
        "form": form,
    }
    values |= {"own": is_own(actor, petition), "open": petition.state in HAS_ANSWER, "dated": DATED}
    values |= {"act": request.query.get("done")}
    return render(request, "evaluation/answer.html", underlined=highlight_answer, **values)


def download_evidence(request: PageRequest) -> Response:
    given = operations.answers_to(request.db, _get_petition(request.db, request).id)
    files = evidence_of(request.db, (entry.id for entry in given))
    if attachment := next(
        (file for file in files if file.id == parse_id(request.path["file"])), None
    ):
        return send_file(
            request,
            attachment.file,
            attachment.name,
            inline=MEDIA_TYPES.get(attachment.type, "").startswith("image/"),
        )
    raise NotFound


def decide(request: PageRequest) -> Response:
    today = localtime(request.now).date()
    form = EvaluationForm(request.user.language, request.form, today, None)

    def work(tx: Change) -> int | None:
        row = _get_petition(tx.connection, request)
        seen = parse_id(request.form.get("version", ""))
        if version(tx.connection, petitions, row.id) != seen:
            raise UserError("evaluation.changed_meanwhile")
        denied = row.confirmation == Confirmation.NOT_DONE and row.state == State.EVALUATED
        if not form.holds(denied=denied):
            return None
        if form.returns:
            operations.give_back(tx, row.id, form.remark.data, today)
        else:
            operations.judge(tx, row.id, today, **form.data)
        return row.id

    try:
        petition = run_idempotent(request, work)
    except UserError as error:
        return page(request, form, error)
    return (
        request.redirect(f"{PATH}?after={petition}&done={submission_key(request)}")
        if petition
        else page(request, form)
    )


def _get_petition(connection: Connection, request: PageRequest) -> Petition:
    return store.get_petition(connection, request, EVALUATE)


def _describe_deadlines(
    deadlines: Deadlines, petition: Petition, today: date, language: str
) -> dict[str, str]:
    limit = ""
    if petition.state == State.ANSWERED and petition.answered_on and not petition.due_again:
        limit = describe_deadline(
            language, deadlines.due("petition_evaluation", petition.answered_on)
        )
    usual, day = (
        deadlines.due("petition_again", today),
        operations.due_again(deadlines, petition, today),
    )
    kept = text(language, "evaluation.due_kept", day=format_value(day))
    return {
        "limit": limit,
        "again": describe_deadline(language, usual) if day == usual.day else kept,
    }
