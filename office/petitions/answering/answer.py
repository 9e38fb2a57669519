"""The page of one petition, the same for everybody who may answer it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.deadlines.counting import Deadlines
from office.deadlines.rules import rule_on
from office.kit.changes import change
from office.kit.files.content import send_file
from office.kit.files.evidence import PICTURES
from office.kit.written import id_in
from office.outgoing.tables import outgoing
from office.petitions.answering import flow
from office.petitions.answering.evidence import EVIDENCE
from office.petitions.answering.form import AnswerForm, PaperForm
from office.petitions.answering.rules import NEEDS, takes_answer
from office.petitions.answering.telling import gist
from office.petitions.answering.visiting import Answerer, answerer
from office.petitions.rules import State
from office.petitions.tables import answers, petitions
from office.registers.asking import reason_in

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

GONE = ("doors.no_page", "answering.not_here")


def page(ask: Ask) -> Response:
    return _shown(answerer(ask))


def _form(who: Answerer, stored: RowMapping | None) -> AnswerForm:
    kind = PaperForm if who.on_paper else AnswerForm
    undated = {"day": None} if stored and stored["state"] != flow.DRAFT else {}  # it was returned
    return kind(who.ask.here.language, who.ask.form or None, stored and {**stored, **undated})


def _shown(
    who: Answerer, form: AnswerForm | None = None, refusal: Refused | None = None
) -> Response:
    today = hall_time(who.ask.now).date()
    with who.ask.site.office.connect() as connection:
        row = who.petition(connection)
        given = flow.answers_to(connection, row)
        files = EVIDENCE.of(connection, (one["id"] for one in given))
        values = _about(connection, row)
        values["judged"] = rule_on(Deadlines(connection).rules, "petition_evaluation", today)
    start = flow.at_hand(given, row)
    form = form or _form(who, start)
    values |= {
        "open": takes_answer(row["state"], row["result"]),
        "given": [one for one in given if one["state"] != flow.DRAFT],
        "files": files,
        "attached": [one for one in files if start and one.row_id == str(start["id"])],
    }
    for name, field in form.fields.items():  # a draft needs none, yet none is "optional"
        field.required = name != "notation"
    status = 400 if refusal or form.errors else 200
    fixed = {"needs": NEEDS, "pictures": PICTURES, "today": today}
    return who.show("answer.html", status, row=row, form=form, refusal=refusal, **values, **fixed)


def _about(connection: Connection, row: RowMapping) -> dict[str, Any]:
    others = select(petitions.c.place).filter_by(merged_into=row["id"]).order_by(petitions.c.id)
    places = filter(None, (row["place"], *connection.scalars(others)))
    letter = connection.execute(select(outgoing).filter_by(id=row["transfer"])).first()
    return {"places": list(dict.fromkeys(places)), "letter": letter, "gist": gist(row["text"])}


def save(ask: Ask) -> Response:
    """Keep the files and the draft, and send it if that was asked."""
    who = answerer(ask)
    with ask.site.office.connect() as connection:
        row = who.petition(connection)
        given = flow.answers_to(connection, row)
    if _repeats(who, row, given):
        return ask.go(_after(who, row))
    try:
        start = flow.at_hand(given, row)
        uploads, unfit = EVIDENCE.keep_uploads(ask, start["id"] if start else 0)
        with change(ask.site.office, who.by, ask.now) as c:
            form, draft = _draft(c, who, uploads)
        if form is not None or unfit:
            return _shown(who, form, refusal=unfit)
        if ask.form.get("act") != "send":
            return ask.go(f"{who.path(row['id'])}?saved=1")
        with change(ask.site.office, who.by, ask.now) as c:
            flow.send(c, _answerable(c, who), draft)
    except Refused as refusal:
        return _shown(who, refusal=refusal)
    return ask.go(f"{_after(who, row)}?done={c.id}")


def _after(who: Answerer, row: RowMapping) -> str:
    return who.path(row["id"]) if who.on_paper else who.home


def _repeats(who: Answerer, row: RowMapping, given: list[RowMapping]) -> bool:
    """Say that this form was sent before: its words are the answer that waits."""
    waiting = given[0]["text"] if given and row["state"] == State.ANSWERED else None
    return bool(_form(who, None).data["text"] == waiting)


def _answerable(c: Change, who: Answerer) -> RowMapping:
    row = who.petition(c.connection)
    if not takes_answer(row["state"], row["result"]):
        raise Refused("petitions.moved_on")
    return row


def _draft(
    c: Change, who: Answerer, uploads: list[tuple[str, str]]
) -> tuple[AnswerForm | None, int]:
    """Return the form if it must be shown again. Its files are kept in any case."""
    row, typed = _answerable(c, who), who.ask.form
    draft = flow.open_draft(c, row)
    EVIDENCE.amend(c, draft, uploads, typed.get("remove", ""))
    form = _form(who, flow.at_hand(flow.answers_to(c.connection, row), row))
    proofs, today = len(EVIDENCE.of(c.connection, [draft])), hall_time(c.now).date()
    if not form.accepted() or (
        typed.get("act") == "send" and not form.complete(row, proofs, today)
    ):
        return form, draft
    if typed.get("act") == "send" and not who.on_paper and _unmended(c, row, draft, form):
        form["text"].errors = [text(form.language, "answering.unmended")]
        return form, draft
    c.update(answers, draft, **({"day": None} | form.data))
    return None, draft


def _unmended(c: Change, row: RowMapping, draft: int, form: AnswerForm) -> bool:
    """Say that these are the words and files of the answer that was returned."""
    last = next((one for one in flow.answers_to(c.connection, row) if one["id"] != draft), None)
    if last is None or row["state"] != State.RETURNED:
        return False
    now, then = (
        {one.file for one in EVIDENCE.of(c.connection, [it])} for it in (draft, last["id"])
    )
    said = ("text", "claim", NEEDS.get(last["claim"], "text"))
    return now <= then and all(form.data[name] == last[name] for name in said if name in last)


def file(ask: Ask) -> Response:
    who = answerer(ask)
    with ask.site.office.connect() as connection:
        given = flow.answers_to(connection, who.petition(connection))
    return EVIDENCE.send(ask, (one["id"] for one in given))


def letter(ask: Ask) -> Response:
    """Hand out the issued letter that brought the petition."""
    with ask.site.office.connect() as connection:
        paper = _about(connection, answerer(ask).petition(connection))["letter"]
    if not (paper and paper.pdf):
        raise Refused("doors.no_page")
    return send_file(ask, paper.pdf, f"{paper.notation}.pdf")


def decline(ask: Ask) -> Response:
    who, refusal = answerer(ask), None
    try:
        if ask.form:
            with change(ask.site.office, who.by, ask.now) as c:
                flow.decline(c, row := who.petition(c.connection), reason_in(ask))
            return ask.go(f"{who.home}/{row['id']}" if who.on_paper else f"{who.home}?done={c.id}")
    except Refused as refused:
        if refused.reason in GONE:  # as when the form came twice
            return ask.go(who.home)
        refusal = refused
    with ask.site.office.connect() as connection:
        row = who.petition(connection)
    return who.show("decline.html", 400 if refusal else 200, row=row, refusal=refusal)


def undo(ask: Ask) -> Response:
    who = answerer(ask)
    with change(ask.site.office, who.by, ask.now) as c:
        petition = flow.take_back(c, id_in(ask.form.get("undo", "")))
        if not c.connection.scalar(select(petitions.c.id).filter_by(id=petition).where(who.theirs)):
            raise Refused("data.not_yours")
    return ask.go(who.path(petition))
