"""The page of one petition, the same for everybody who may answer it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import NOT_FOUND, NotFound, UserError
from office.deadlines.calculator import Deadlines
from office.deadlines.rules import rule_on
from office.kit.changes import change
from office.kit.confirm import read_reason
from office.kit.files.content import send_file
from office.kit.files.evidence import IMAGE_TYPES
from office.kit.formats import parse_id
from office.kit.text import gist
from office.outgoing.tables import outgoing
from office.petitions.answering import operations
from office.petitions.answering.access import Answerer, answerer
from office.petitions.answering.evidence import EVIDENCE
from office.petitions.answering.forms import AnswerForm, PaperForm
from office.petitions.answering.rules import NEEDS, takes_answer
from office.petitions.rules import State
from office.petitions.tables import answers, petitions

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Change

GONE = (NOT_FOUND, "answering.not_here")


def page(request: PageRequest) -> Response:
    return _shown(answerer(request))


def _form(who: Answerer, stored: RowMapping | None) -> AnswerForm:
    kind = PaperForm if who.on_paper else AnswerForm
    undated = (
        {"day": None} if stored and stored["state"] != operations.DRAFT else {}
    )  # it was returned
    return kind(who.ask.user.language, who.ask.form or None, stored and {**stored, **undated})


def _shown(
    who: Answerer, form: AnswerForm | None = None, refusal: UserError | None = None
) -> Response:
    today = localtime(who.ask.now).date()
    with who.ask.site.office.connect() as connection:
        row = who.petition(connection)
        given = operations.answers_to(connection, row)
        files = EVIDENCE.of(connection, (entry["id"] for entry in given))
        values = _about(connection, row)
        values["judged"] = rule_on(Deadlines(connection).rules, "petition_evaluation", today)
    start = operations.at_hand(given, row)
    form = form or _form(who, start)
    values |= {
        "open": takes_answer(row["state"], row["result"]),
        "given": [entry for entry in given if entry["state"] != operations.DRAFT],
        "files": files,
        "attached": [entry for entry in files if start and entry.row_id == str(start["id"])],
    }
    for name, field in form.fields.items():  # a draft needs none, yet none is "optional"
        field.required = name != "notation"
    fixed = {"needs": NEEDS, "pictures": IMAGE_TYPES, "today": today}
    return who.show("answer.html", row=row, form=form, refusal=refusal, **values, **fixed)


def _about(connection: Connection, row: RowMapping) -> dict[str, Any]:
    others = select(petitions.c.place).filter_by(merged_into=row["id"]).order_by(petitions.c.id)
    places = filter(None, (row["place"], *connection.scalars(others)))
    letter = connection.execute(select(outgoing).filter_by(id=row["transfer"])).first()
    return {"places": list(dict.fromkeys(places)), "letter": letter, "gist": gist(row["text"])}


def save(request: PageRequest) -> Response:
    """Keep the files and the draft, and send it if that was asked."""
    who = answerer(request)
    with request.site.office.connect() as connection:
        row = who.petition(connection)
        given = operations.answers_to(connection, row)
    if _repeats(who, row, given):
        return request.redirect(_after(who, row))
    try:
        start = operations.at_hand(given, row)
        uploads, unfit = EVIDENCE.keep_uploads(request, start["id"] if start else 0)
        with change(request.site.office, who.by, request.now) as tx:
            form, draft = _draft(tx, who, uploads)
        if form is not None or unfit:
            return _shown(who, form, refusal=unfit)
        if request.form.get("act") != "send":
            return request.redirect(f"{who.path(row['id'])}?saved=1")
        with change(request.site.office, who.by, request.now) as tx:
            operations.send(tx, _answerable(tx, who), draft)
    except UserError as error:
        return _shown(who, refusal=error)
    return request.redirect(f"{_after(who, row)}?done={tx.id}")


def _after(who: Answerer, row: RowMapping) -> str:
    return who.path(row["id"]) if who.on_paper else who.home


def _repeats(who: Answerer, row: RowMapping, given: list[RowMapping]) -> bool:
    """Say that this form was sent before: its words are the answer that waits."""
    waiting = given[0]["text"] if given and row["state"] == State.ANSWERED else None
    return bool(_form(who, None).data["text"] == waiting)


def _answerable(tx: Change, who: Answerer) -> RowMapping:
    row = who.petition(tx.connection)
    if not takes_answer(row["state"], row["result"]):
        raise UserError("petitions.moved_on")
    return row


def _draft(
    tx: Change, who: Answerer, uploads: list[tuple[str, str]]
) -> tuple[AnswerForm | None, int]:
    """Return the form if it must be shown again. Its files are kept in any case."""
    row, typed = _answerable(tx, who), who.ask.form
    draft = operations.open_draft(tx, row)
    EVIDENCE.amend(tx, draft, uploads, typed.get("remove", ""))
    form = _form(who, operations.at_hand(operations.answers_to(tx.connection, row), row))
    proofs, today = len(EVIDENCE.of(tx.connection, [draft])), localtime(tx.now).date()
    if not form.accepted() or (
        typed.get("act") == "send" and not form.complete(row, proofs, today)
    ):
        return form, draft
    if typed.get("act") == "send" and not who.on_paper and _unmended(tx, row, draft, form):
        form["text"].errors = [text(form.language, "answering.unmended")]
        return form, draft
    tx.update(answers, draft, **({"day": None} | form.data))
    return None, draft


def _unmended(tx: Change, row: RowMapping, draft: int, form: AnswerForm) -> bool:
    """Say that these are the words and files of the answer that was returned."""
    last = next(
        (entry for entry in operations.answers_to(tx.connection, row) if entry["id"] != draft), None
    )
    if last is None or row["state"] != State.RETURNED:
        return False
    now, then = (
        {entry.file for entry in EVIDENCE.of(tx.connection, [value])}
        for value in (draft, last["id"])
    )
    said = ("text", "claim", NEEDS.get(last["claim"], "text"))
    return now <= then and all(form.data[name] == last[name] for name in said if name in last)


def file(request: PageRequest) -> Response:
    who = answerer(request)
    with request.site.office.connect() as connection:
        given = operations.answers_to(connection, who.petition(connection))
    return EVIDENCE.send(request, (row["id"] for row in given))


def letter(request: PageRequest) -> Response:
    """Hand out the issued letter that brought the petition."""
    with request.site.office.connect() as connection:
        paper = _about(connection, answerer(request).petition(connection))["letter"]
    if not (paper and paper.pdf):
        raise NotFound
    return send_file(request, paper.pdf, f"{paper.notation}.pdf")


def decline(request: PageRequest) -> Response:
    who, error = answerer(request), None
    try:
        if request.form:
            with change(request.site.office, who.by, request.now) as tx:
                operations.decline(tx, row := who.petition(tx.connection), read_reason(request))
            return request.redirect(
                f"{who.home}/{row['id']}" if who.on_paper else f"{who.home}?done={tx.id}"
            )
    except UserError as refused:
        if refused.reason in GONE:  # as when the form came twice
            return request.redirect(who.home)
        error = refused
    with request.site.office.connect() as connection:
        row = who.petition(connection)
    return who.show("decline.html", row=row, refusal=error)


def undo(request: PageRequest) -> Response:
    who = answerer(request)
    with change(request.site.office, who.by, request.now) as tx:
        petition = operations.take_back(tx, parse_id(request.form.get("undo", "")))
        if not tx.connection.scalar(
            select(petitions.c.id).filter_by(id=petition).where(who.theirs)
        ):
            raise UserError("data.not_yours")
    return request.redirect(who.path(petition))
