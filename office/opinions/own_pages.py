"""A delegate answers a form until its deadline, and reads the result that the office passes on."""

from sqlalchemy import Connection
from starlette.responses import Response

from db.engine import write
from hub.meeting.base import Refused
from hub.web.asking import Ask
from office.kit.written import id_in
from office.opinions import records
from office.opinions.pages import page
from office.opinions.rules import Inquiry, Stage, answer_to, result_of
from office.opinions.tables import answers


def every(ask: Ask) -> Response:
    person = ask.session.person
    with ask.site.office.connect() as connection:
        found = [one for one in records.inquiries(connection, records.SENT) if one.delegate(person)]
        answered = records.answered_by(connection, person)
    return page(ask, "own_list", inquiries=found, answered=answered)


def one(ask: Ask, refusal: Refused | None = None) -> Response:
    person = ask.session.person
    with ask.site.office.connect() as connection:
        inquiry = _own(connection, ask)
        given = records.answers_to(connection, inquiry)
    mine, reader = given.get(person), inquiry.delegate(person)
    named = bool(inquiry.submitted_at and reader and reader.leads)
    result = result_of(inquiry, given) if named or inquiry.shared_at else None
    chosen, remark = (list(map(str, mine.chosen)), mine.remark) if mine else ([], "")
    if refusal:
        chosen, remark = ask.ticked.get("chosen", []), ask.form.get("remark", "")
    values = {"inquiry": inquiry, "mine": mine, "result": result, "with_names": named}
    status = 400 if refusal else 200
    return page(ask, "own", status, refusal=refusal, chosen=chosen, remark=remark, **values)


def answer(ask: Ask) -> Response:
    try:
        with write(ask.site.office) as connection:
            inquiry, now = _own(connection, ask), ask.site.now()  # the lock may have taken long
            inquiry.require(Stage.OPEN, now)
            said = answer_to(inquiry, ask.ticked.get("chosen", []), ask.form.get("remark", ""))
            whose = {"form": inquiry.id, "person": ask.session.person}
            connection.execute(answers.delete().filter_by(**whose))
            new = answers.insert().values(**whose, chosen=said.chosen, remark=said.remark, at=now)
            connection.execute(new)
    except Refused as refusal:
        return one(ask, refusal)
    return ask.go(inquiry.own_path)


def _own(connection: Connection, ask: Ask) -> Inquiry:
    inquiry = records.inquiry_of(connection, id_in(ask.path["form"]))
    if inquiry.delegate(ask.session.person) is None:  # a draft has asked nobody
        raise Refused("doors.no_page")
    return inquiry
