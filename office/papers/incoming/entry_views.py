"""Types a paper into the incoming register, or corrects its entry."""

from functools import partial

from sqlalchemy import Connection
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.forms.views import render_form, save_form
from office.papers.incoming import book
from office.papers.incoming.forms import PaperForm
from office.papers.registers.books import IN


def new(request: PageRequest) -> Response:
    """Show or save the form for a new paper. It warns if the paper is already entered."""
    today, t = localtime(request.now).date(), partial(text, request.user.language)
    if paper := save_form(request, lambda _: _new_form(request), partial(_enter, request)):
        return request.redirect(f"{IN}/{paper}")
    form = _new_form(request)
    double = (
        book.double_of(request.db, book.ReceivedPaper(**form.data))
        if request.form and form.accepted()
        else None
    )
    following = t("incoming.following", serial=book.next_serial(request.db, today.year))
    return render_form(
        request,
        _new_form(request),
        "registers/form.html",
        heading=t("incoming.enter"),
        what=t("parts.double_how") if double else following,
        act=t("parts.save_anyway" if double else "incoming.register"),
        origin=IN,
        double=double,
        doubt=book.clock_doubt(request.db, today),
    )


def _new_form(request: PageRequest) -> PaperForm:
    today = localtime(request.now).date()
    form = PaperForm(
        request.user.language, request.form or None, None if request.form else {"arrived": today}
    )
    form.today = today
    return form


def _enter(request: PageRequest, tx: Change, form: PaperForm) -> int | None:
    """Enter the paper and return its id.

    Return None if the clock is doubtful, or if the paper has a duplicate that the clerk has not yet
    confirmed in the field `beside`.
    """
    paper = book.ReceivedPaper(**form.data)
    double = book.double_of(tx.connection, paper)
    unseen = double and request.form.get("beside") != str(double.id)
    if unseen or book.clock_doubt(tx.connection, localtime(tx.now).date()):
        return None  # the form comes back and says why
    return book.enter(tx, paper, request.session.person)


def edit(request: PageRequest) -> Response:
    def read(connection: Connection) -> PaperForm:
        stored = book.get_paper(connection, request).as_dict()
        form = PaperForm(request.user.language, request.form or None, stored)
        form.today = localtime(request.now).date()
        return form

    def save(tx: Change, form: PaperForm) -> int:
        return book.amend(tx, book.get_paper(tx.connection, request), **form.data)

    origin, t = request.user.path.rpartition("/")[0], partial(text, request.user.language)
    if save_form(request, read, save):
        return request.redirect(origin)
    words = {
        "heading": t("registers.edit"),
        "what": t("parts.fill_in"),
        "act": t("parts.save"),
        "subjects": [f"document:{parse_id(request.path['id'])}"],
    }
    return render_form(request, read(request.db), "registers/form.html", origin=origin, **words)
