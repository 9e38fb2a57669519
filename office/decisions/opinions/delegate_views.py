"""A delegate answers a form until its deadline, and reads the result that the office passes on."""

from sqlalchemy import Connection
from starlette.responses import Response

from db.engine import write
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.decisions.opinions import queries
from office.decisions.opinions.rules import Inquiry, Stage, answer_to, result_of
from office.decisions.opinions.tables import answers
from office.decisions.opinions.views import page
from office.kit.formats import parse_id


def detail(request: PageRequest, error: UserError | None = None) -> Response:
    """Show a form to a delegate, with their answer and, once it is passed on, the result.

    Only those who lead the council see who answered what, once the result is submitted to them.
    """
    person = request.session.person
    inquiry = _get_user_inquiry(request.db, request)
    given = queries.answers_to(request.db, inquiry)
    mine, reader = given.get(person), inquiry.delegate(person)
    with_names = bool(inquiry.submitted_at and reader and reader.leads)
    result = result_of(inquiry, given) if with_names or inquiry.shared_at else None
    chosen, remark = (list(map(str, mine.chosen)), mine.remark) if mine else ([], "")
    if error:
        chosen, remark = request.form_lists.get("chosen", []), request.form.get("remark", "")
    values = {"inquiry": inquiry, "mine": mine, "result": result, "with_names": with_names}
    return page(request, "own", refusal=error, chosen=chosen, remark=remark, **values)


def answer(request: PageRequest) -> Response:
    try:
        with write(request.site.office) as connection:
            inquiry = _get_user_inquiry(connection, request)
            now = request.site.now()  # the wait for the lock may have been long
            inquiry.require(Stage.OPEN, now)
            given = answer_to(
                inquiry, request.form_lists.get("chosen", []), request.form.get("remark", "")
            )
            whose = {"form": inquiry.id, "person": request.session.person}
            connection.execute(answers.delete().filter_by(**whose))
            insert = answers.insert().values(
                **whose, chosen=given.chosen, remark=given.remark, at=now
            )
            connection.execute(insert)
    except UserError as error:
        return detail(request, error)
    return request.redirect(inquiry.own_path)


def _get_user_inquiry(connection: Connection, request: PageRequest) -> Inquiry:
    """Return the form in the path, or raise NotFound if it was not sent to the user."""
    inquiry = queries.inquiry_of(connection, parse_id(request.path["form"]), request.today)
    if inquiry.delegate(request.session.person) is None:  # a draft has asked nobody
        raise NotFound
    return inquiry
