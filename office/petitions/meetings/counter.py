"""One petition that a voter brings to the office."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from office.kit.acts import act_key, act_once, done_by
from office.kit.rendering import show
from office.kit.written import id_in
from office.petitions import records as petition_records
from office.petitions.meetings import records
from office.petitions.meetings.forms import CounterForm
from office.petitions.meetings.hints import twin_of
from office.petitions.rules import Source
from office.petitions.tables import petitions

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change

PATH = f"{petition_records.PATH}/new"


def front(ask: Ask) -> Response:
    """Show an empty form, and above it the petition that was just taken."""
    with ask.site.office.connect() as connection:
        done = done_by(connection, ask, petitions)
        taken = select(petitions).filter_by(id=id_in(ask.query.get("made", "")))
        made = connection.execute(taken).first() if done else None
        twin = twin_of(connection, made.text, made, made.id) if made else None
        round = made.round if made else records.usual_round(connection, ask)
        begun = None if ask.form else {"day": ask.today, "round": round}
        form = CounterForm(connection, ask, begun)
    wrong = bool(ask.form) and not form.accepted() and bool(form.errors)
    values = {"form": form, "done": done, "made": made, "twin": twin}
    return show(ask, "meetings/counter.html", 400 if wrong else 200, **values)


def take(ask: Ask) -> Response:
    if "undo" in ask.form:
        records.undo(ask)
        return ask.go(f"{PATH}?done={act_key(ask)}")
    if made := act_once(ask, lambda c: _add(c, ask)):
        return ask.go(f"{PATH}?done={act_key(ask)}&made={made}")
    return front(ask)


def _add(c: Change, ask: Ask) -> int | None:
    form = CounterForm(c.connection, ask)
    if not form.accepted():
        return None
    return petition_records.add(
        c,
        text=form.data["text"],
        received=form.data["day"],
        source=Source.COUNTER,
        round=form.data["round"],
        session=records.session_of(c.connection, ask, form.data["round"]),
        **form.place_columns(),
    )
