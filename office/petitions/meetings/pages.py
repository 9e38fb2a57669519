"""One meeting: its form, its page, its steps and its files."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from hub.meeting.base import Refused
from office.kit.acts import act_key, act_once, done_by
from office.kit.rendering import show
from office.kit.rights import actor_of, may
from office.petitions.meetings import hosting, inviting, lines, papers, records
from office.petitions.meetings.forms import MeetingForm
from office.petitions.meetings.records import PATH
from office.petitions.meetings.rules import Stage
from office.petitions.meetings.week import helpers
from office.petitions.rights import KEEP
from office.petitions.tables import meetings

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Change


def form(ask: Ask) -> Response:
    """Plan a meeting, or change the one in the address."""
    if ask.form and (saved := act_once(ask, lambda c: _save(c, ask))):
        return ask.go(f"{PATH}/{saved}?done={act_key(ask)}")
    with ask.site.office.connect() as connection:
        row, filling = _filling(connection, ask)
        wrong = bool(ask.form) and not filling.accepted() and bool(filling.errors)
    return show(ask, "meetings/form.html", 400 if wrong else 200, form=filling, row=row)


def _filling(connection: Connection, ask: Ask) -> tuple[Row[Any] | None, MeetingForm]:
    if "id" in ask.path:
        row = records.asked_for(connection, ask)
        stored = {**row._mapping, "manner": "online" if row.online else "present"}
        return row, MeetingForm(connection, ask, stored)
    round = ask.query.get("round") or records.usual_round(connection, ask)
    begun = None if ask.form else {"place": ask.query.get("place"), "round": round}
    return None, MeetingForm(connection, ask, begun)


def _save(c: Change, ask: Ask) -> int | None:
    row, filling = _filling(c.connection, ask)
    if not filling.accepted():
        return None
    values = filling.columns() | {"unit": records.group_unit(c, filling.group_name())}
    values["session"] = records.session_of(c.connection, ask, values["round"])
    if row:
        records.amend(c, row, values)
    saved = records.read(c.connection, row.id if row else records.add(c, **values))
    if row is None or (row.day, row.hour, row.place) != (saved.day, saved.hour, saved.place):
        hosting.ask_commune(c, saved)
    return int(saved.id)


def one(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row = records.asked_for(connection, ask)
        values: dict[str, Any] = {
            "said": lines.spoken_at(connection, row.id),
            "done": done_by(connection, ask, meetings),
            "invited": inviting.status(connection, ask, row),
            "paper": papers.registered(connection, row.id),
            "keeps": may(actor_of(ask), KEEP, row),
        }
    today = ask.today
    return show(ask, "meetings/one.html", row=row, today=today, **values, **helpers(ask))


def act(ask: Ask) -> Response:
    if "undo" in ask.form:
        return _undo(ask)
    meeting = act_once(ask, lambda c: _act(c, ask, ask.form.get("act", "")))
    return ask.go(f"{PATH}/{meeting}?done={act_key(ask)}")


def _act(c: Change, ask: Ask, name: str) -> int:
    row = records.asked_for(c.connection, ask)
    if name == "invite":
        inviting.invite(c, ask, row)
    elif name == "register":
        papers.register(c, ask.site.doors.settings.language, row)
    elif name in tuple(Stage):
        records.move(c, row, Stage(name))
        if name != row.state and name in (Stage.PLANNED, Stage.CANCELLED):
            hosting.ask_commune(c, records.read(c.connection, row.id))
    else:
        raise Refused("doors.no_page")
    return int(row.id)


def _undo(ask: Ask) -> Response:
    records.undo(ask)
    try:
        with ask.site.office.connect() as connection:
            row = records.asked_for(connection, ask)
    except Refused:  # it was its planning that was taken back
        return ask.go(PATH)
    return ask.go(f"{PATH}/{row.id}?done={act_key(ask)}")


def as_file(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row = records.asked_for(connection, ask)
    return papers.as_download(ask, row)
