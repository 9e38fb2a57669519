"""Types a paper into the incoming register, or corrects its entry."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from hub.catalogue import text
from hub.clock import hall_time
from office.incoming import book
from office.incoming.forms import PaperForm
from office.registers.books import IN
from office.registers.filling import saved, show_form

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change


def new(ask: Ask) -> Response:
    today, say = hall_time(ask.now).date(), partial(text, ask.here.language)
    if paper := saved(ask, lambda _: _blank(ask), partial(_enter, ask)):
        return ask.go(f"{IN}/{paper}")
    form = _blank(ask)
    with ask.site.office.connect() as connection:
        double = book.double_of(connection, form.data) if ask.form and form.accepted() else None
        following = say("incoming.following", serial=book.next_serial(connection, today.year))
        return show_form(
            ask,
            _blank(ask),
            heading=say("incoming.enter"),
            what=say("parts.double_how") if double else following,
            act=say("parts.save_anyway" if double else "incoming.register"),
            origin=IN,
            double=double,
            doubt=book.clock_doubt(connection, today),
        )


def _blank(ask: Ask) -> PaperForm:
    today = hall_time(ask.now).date()
    form = PaperForm(ask.here.language, ask.form or None, None if ask.form else {"arrived": today})
    form.today = today
    return form


def _enter(ask: Ask, c: Change, form: PaperForm) -> int | None:
    double = book.double_of(c.connection, form.data)
    unseen = double and ask.form.get("beside") != str(double["id"])
    if unseen or book.clock_doubt(c.connection, hall_time(c.now).date()):
        return None  # the form comes back and says why
    return book.enter(c, form.data, ask.session.person)


def edit(ask: Ask) -> Response:
    def read(connection: Connection) -> PaperForm:
        form = PaperForm(ask.here.language, ask.form or None, book.asked_paper(connection, ask))
        form.today = hall_time(ask.now).date()
        return form

    def save(c: Change, form: PaperForm) -> int:
        return book.amend(c, book.asked_paper(c.connection, ask), **form.data)

    origin, say = ask.here.path.rpartition("/")[0], partial(text, ask.here.language)
    if saved(ask, read, save):
        return ask.go(origin)
    words = {
        "heading": say("registers.edit"),
        "what": say("parts.fill_in"),
        "act": say("parts.save"),
    }
    with ask.site.office.connect() as connection:
        return show_form(ask, read(connection), origin=origin, **words)
