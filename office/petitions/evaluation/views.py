"""One answer at a time: is it on time, and what has come of the petition?"""

from __future__ import annotations

from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NotFound, UserError
from hub.web.download import MEDIA_TYPES
from office.deadlines.calculator import Deadlines, describe_deadline
from office.kit.acts import run_idempotent, submission_key
from office.kit.changes import version
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import actor_of, require
from office.kit.tables.cells import format_value
from office.petitions import store
from office.petitions.answering.evidence import evidence_of
from office.petitions.evaluation import operations, queue
from office.petitions.evaluation.forms import Verdict
from office.petitions.evaluation.permissions import is_own
from office.petitions.evaluation.places import places_of
from office.petitions.evaluation.rules import DATED, highlight_answer
from office.petitions.evaluation.undo import just_done, undo
from office.petitions.permissions import EVALUATE
from office.petitions.rules import HAS_ANSWER, Confirmation, State
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from datetime import date

    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

PATH = f"{store.PATH}/evaluation"


def following(request: PageRequest, error: UserError | None = None) -> Response:
    """Lead to the next answer, or say that none waits."""
    today = localtime(request.now).date()
    waiting = queue.waiting(actor_of(request), today)
    waiting &= queue.reasons(today).get(request.query.get("only", ""), waiting)
    with request.site.office.connect() as connection:
        petition = queue.following(connection, waiting, parse_id(request.query.get("after", "")))
        done = just_done(connection, request)
    if petition and not error:
        carried = f"?done={request.query['done']}" if done else ""
        return request.redirect(f"{store.PATH}/{petition}/evaluate{carried}")
    values = {"done": done, "act": request.query.get("done"), "refusal": error, "more": petition}
    return render(request, "evaluation/none.html", **values)


def take_back(request: PageRequest) -> Response:
    try:
        undo(request)
    except UserError as error:
        return following(request, error)
    return request.redirect(f"{store.PATH}/{parse_id(request.form.get('petition', ''))}/evaluate")


def page(
    request: PageRequest, form: Verdict | None = None, refusal: UserError | None = None
) -> Response:
    today, actor = localtime(request.now).date(), actor_of(request)
    with request.site.office.connect() as connection:
        row = _get_petition(connection, request)
        given = operations.answers_to(connection, row["id"])
        values: dict[str, object] = {
            "places": places_of(connection, row, today),
            "evidence": evidence_of(connection, (entry["id"] for entry in given[:1])),
            "position": queue.position(connection, queue.waiting(actor, today), row["id"]),
            "pile": queue.counts(connection, actor, today),
            "version": version(connection, petitions, row["id"]),
            "done": just_done(connection, request),
            **_limits(Deadlines(connection), row, today, request.user.language),
        }
    form = form or Verdict(
        request.user.language, {}, today, given[0]["claim_due"] if given else None
    )
    values |= {"petition": row, "answers": given, "today": today, "refusal": refusal, "form": form}
    values |= {"own": is_own(actor, row), "open": row["state"] in HAS_ANSWER, "dated": DATED}
    values |= {"act": request.query.get("done")}
    return render(request, "evaluation/answer.html", underlined=highlight_answer, **values)


def evidence(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        given = operations.answers_to(connection, _get_petition(connection, request)["id"])
        files = evidence_of(connection, (entry["id"] for entry in given))
    if row := next((file for file in files if file.id == parse_id(request.path["file"])), None):
        return send_file(
            request, row.file, row.name, inline=MEDIA_TYPES.get(row.type, "").startswith("image/")
        )
    raise NotFound


def decide(request: PageRequest) -> Response:
    today = localtime(request.now).date()
    form = Verdict(request.user.language, request.form, today, None)

    def work(tx: Change) -> int | None:
        row = _get_petition(tx.connection, request)
        if version(tx.connection, petitions, row["id"]) != parse_id(
            request.form.get("version", "")
        ):
            raise UserError("evaluation.changed_meanwhile")
        if not form.holds(
            denied=row["confirmation"] == Confirmation.NOT_DONE and row["state"] == State.EVALUATED
        ):
            return None
        if form.returns:
            operations.give_back(tx, row["id"], form.remark.data, today)
        else:
            operations.judge(tx, row["id"], today, **form.data)
        return int(row["id"])

    try:
        petition = run_idempotent(request, work)
    except UserError as error:
        return page(request, form, error)
    return (
        request.redirect(f"{PATH}?after={petition}&done={submission_key(request)}")
        if petition
        else page(request, form)
    )


def _get_petition(connection: Connection, request: PageRequest) -> RowMapping:
    return require(
        actor_of(request), EVALUATE, store.read(connection, parse_id(request.path["id"]))
    )


def _limits(deadlines: Deadlines, row: RowMapping, today: date, language: str) -> dict[str, str]:
    new = row["state"] == State.ANSWERED and row["answered_on"] and not row["due_again"]
    own = (
        describe_deadline(language, deadlines.due("petition_evaluation", row["answered_on"]))
        if new
        else ""
    )
    usual, day = deadlines.due("petition_again", today), operations.due_again(deadlines, row, today)
    kept = text(language, "evaluation.due_kept", day=format_value(day))
    return {"limit": own, "again": describe_deadline(language, usual) if day == usual.day else kept}
