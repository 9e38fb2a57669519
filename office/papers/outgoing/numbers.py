"""The pages that set the bodies' codes, and the number from which each series continues."""

import re
from collections.abc import Iterable
from functools import partial

from sqlalchemy import Connection, select
from starlette.responses import Response

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.changes import Change
from office.kit.forms.views import render_form, save_form
from office.papers.outgoing.forms import HIGHEST, CodesForm, StartForm, codes_form
from office.papers.outgoing.issuers import issuer_names, name_among
from office.papers.outgoing.operations import State
from office.papers.outgoing.series import (
    body_of,
    codes_of,
    issuing_units,
    next_numbers,
    series_of,
    symbol_of,
    type_of,
)
from office.papers.outgoing.tables import codes, outgoing, starts
from office.papers.registers.books import OUT, count_of

NUMBERS = f"{OUT}/numbers"
IN_USE = (outgoing.c.number > 0) & (outgoing.c.state != State.ANNULLED)


def continue_series_from(tx: Change, series: str, year: int, last: int) -> None:
    """Record the last number that a series had in a year before this register took over."""
    if id := tx.connection.scalar(select(starts.c.id).filter_by(series=series, year=year)):
        tx.update(starts, id, last=last)
    else:
        tx.insert(starts, series=series, year=year, last=last)


def unused_series(request: PageRequest, among: Iterable[str]) -> dict[str, str]:
    """Return labels for those of the series that were never used here.

    They may have begun in a register on paper, so the clerk is asked for their last number.
    """
    return {
        series: text(request.user.language, f"outgoing.type_{type_of(series)}")
        + f" (…/{symbol_of(request.db, series, request.today)})"
        for series in dict.fromkeys(among)
        if not count_of(request.db, outgoing, outgoing.c.series == series, IN_USE)
        and not count_of(request.db, starts, starts.c.series == series)
    }


def save_starts(tx: Change, request: PageRequest, among: Iterable[str]) -> None:
    """Store the last numbers that the clerk has typed for series that began on paper.

    They come from the fields of the macro `starting_numbers`. A repeated answer changes nothing,
    and a new one is refused once the series is in use this year.
    """
    for series in among:
        if not (typed := request.form.get(f"last-{series}", "").strip()):
            continue
        # Clerks copy the whole notation, such as 14/NQ-HĐND.
        if not (match := re.fullmatch(r"(\d{1,5})(?:\s*/(?:\d{4}/)?\s*[^\W\d].*)?", typed)):
            raise UserError("outgoing.last_unreadable", limit=HIGHEST)
        last, this_series = int(match[1]), {"series": series, "year": request.today.year}
        if last == tx.connection.scalar(select(starts.c.last).filter_by(**this_series)):
            continue
        if tx.connection.scalar(
            select(outgoing.c.id).filter_by(**this_series).where(IN_USE).limit(1)
        ):
            raise UserError("outgoing.series_in_use")
        continue_series_from(tx, series, request.today.year, last)


def numbers(request: PageRequest) -> Response:
    today = localtime(request.now).date()
    numbered = select(outgoing.c.series).filter_by(year=today.year).where(outgoing.c.number > 0)

    def read(connection: Connection) -> StartForm:
        issuers = issuer_names(connection, request.user.language, today)
        form = StartForm(request.user.language, request.form or None, issuers=issuers)
        query = numbered.where(IN_USE).distinct()
        form.in_use = frozenset(connection.scalars(query))
        return form

    def save(tx: Change, form: StartForm) -> int:
        continue_series_from(
            tx, series_of(form.body.data, form.type.data), today.year, form.last.data
        )
        return 1

    if save_form(request, read, save):
        return request.redirect(f"{NUMBERS}?saved")
    begun = numbered.union(select(starts.c.series).filter_by(year=today.year))
    series_keys = sorted(request.db.scalars(begun), key=lambda series: (body_of(series), series))
    units = issuing_units(request.db)
    rows = [
        (
            name_among(units, body_of(free.series), request.user.language),
            type_of(free.series),
            free.notation,
        )
        for free in next_numbers(request.db, series_keys, today)
    ]
    values = {"rows": rows, "codes": codes_of(request.db), "year": today.year}
    values["saved"] = "saved" in request.query
    return render_form(request, read(request.db), "outgoing/numbers.html", **values)


def body_codes(request: PageRequest) -> Response:
    def read(connection: Connection) -> CodesForm:
        issuers = issuer_names(connection, request.user.language, request.today)
        return codes_form(request.user.language, request.form, codes_of(connection), issuers)

    if save_form(request, read, _save_codes):
        return request.redirect(NUMBERS)
    t = partial(text, request.user.language)
    words = {"heading": t("outgoing.codes"), "what": t("outgoing.codes_how")}
    return render_form(
        request,
        read(request.db),
        "registers/form.html",
        origin=NUMBERS,
        act=t("parts.save"),
        **words,
    )


def _save_codes(tx: Change, form: CodesForm) -> int:
    for body, code in form.data.items():
        if count_of(tx.connection, codes, codes.c.id == body):
            tx.update(codes, body, code=code)
        else:
            tx.insert(codes, id=body, code=code)
    return 1
