"""The codes in the council's notations, and the numbers that its series go on from."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from office.outgoing.flow import State
from office.outgoing.forms import CodesForm, StartForm
from office.outgoing.series import body_of, codes_of, next_number, series_of, type_of
from office.outgoing.tables import codes, outgoing, starts
from office.registers.books import OUT, count_of
from office.registers.filling import saved, show_form

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

NUMBERS = f"{OUT}/numbers"


def go_on_from(c: Change, series: str, year: int, last: int) -> None:
    if id := c.connection.scalar(select(starts.c.id).filter_by(series=series, year=year)):
        c.update(starts, id, last=last)
    else:
        c.insert(starts, series=series, year=year, last=last)


def numbers(ask: Ask) -> Response:
    today = hall_time(ask.now).date()
    numbered = select(outgoing.c.series).filter_by(year=today.year).where(outgoing.c.number > 0)

    def read(connection: Connection) -> StartForm:
        form = StartForm(ask.here.language, ask.form or None)
        standing = numbered.where(outgoing.c.state != State.ANNULLED).distinct()
        form.in_use = frozenset(connection.scalars(standing))
        return form

    def save(c: Change, form: StartForm) -> int:
        go_on_from(c, series_of(form.body.data, form.type.data), today.year, form.last.data)
        return 1

    if saved(ask, read, save):
        return ask.go(NUMBERS)
    with ask.site.office.connect() as connection:
        begun = numbered.union(select(starts.c.series).filter_by(year=today.year))
        rows = [
            (body_of(one), type_of(one), next_number(connection, one, today).notation)
            for one in sorted(connection.scalars(begun), key=lambda it: (body_of(it), it))
        ]
        values = {"rows": rows, "codes": codes_of(connection), "year": today.year}
        return show_form(ask, read(connection), "outgoing/numbers.html", **values)


def body_codes(ask: Ask) -> Response:
    def read(connection: Connection) -> CodesForm:
        return CodesForm(ask.here.language, ask.form or None, codes_of(connection))

    if saved(ask, read, _keep_codes):
        return ask.go(NUMBERS)
    say = partial(text, ask.here.language)
    words = {"heading": say("outgoing.codes"), "what": say("outgoing.codes_how")}
    with ask.site.office.connect() as connection:
        return show_form(ask, read(connection), origin=NUMBERS, act=say("parts.save"), **words)


def _keep_codes(c: Change, form: CodesForm) -> int:
    for body, code in form.data.items():
        if count_of(c.connection, codes, codes.c.id == body):
            c.update(codes, body, code=code)
        else:
            c.insert(codes, id=body, code=code)
    return 1
