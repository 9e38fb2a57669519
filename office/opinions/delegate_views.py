"""A delegate answers a form until its deadline, and reads the result that the office passes on."""

from sqlalchemy import Connection
from starlette.responses import Response

from db.engine import write
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.kit.formats import parse_id
from office.opinions import queries
from office.opinions.rules import Inquiry, Stage, answer_to, result_of
from office.opinions.tables import answers
from office.opinions.views import page


def every(request: PageRequest) -> Response:
    return request.redirect("/my")


def one(request: PageRequest, error: UserError | None = None) -> Response:
    person = request.session.person
    with request.site.office.connect() as connection:
        inquiry = _get_user_inquiry(connection, request)
        given = queries.answers_to(connection, inquiry)
    mine, reader = given.get(person), inquiry.delegate(person)
    named = bool(inquiry.submitted_at and reader and reader.leads)
    result = result_of(inquiry, given) if named or inquiry.shared_at else None
    chosen, remark = (list(map(str, mine.chosen)), mine.remark) if mine else ([], "")
    if error:
        chosen, remark = request.form_lists.get("chosen", []), request.form.get("remark", "")
    values = {"inquiry": inquiry, "mine": mine, "result": result, "with_names": named}
    return page(request, "own", refusal=error, chosen=chosen, remark=remark, **values)


def answer(request: PageRequest) -> Response:
    try:
        with write(request.site.office) as connection:
            inquiry, now = (
                _get_user_inquiry(connection, request),
                request.site.now(),
            )  # the lock may have taken long
            inquiry.require(Stage.OPEN, now)
            said = answer_to(
                inquiry, request.form_lists.get("chosen", []), request.form.get("remark", "")
            )
            whose = {"form": inquiry.id, "person": request.session.person}
            connection.execute(answers.delete().filter_by(**whose))
            new = answers.insert().values(**whose, chosen=said.chosen, remark=said.remark, at=now)
            connection.execute(new)
    except UserError as error:
        return one(request, error)
    return request.redirect(inquiry.own_path)


def _get_user_inquiry(connection: Connection, request: PageRequest) -> Inquiry:
    inquiry = queries.inquiry_of(connection, parse_id(request.path["form"]), request.today)
    if inquiry.delegate(request.session.person) is None:  # a draft has asked nobody
        raise NotFound
    return inquiry
