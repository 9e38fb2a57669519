"""The clerk looks a notice over, tries it and sends it."""

from __future__ import annotations

from datetime import date, timedelta
from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from msgspec import to_builtins

from db.engine import write
from hub.meeting.base import Refused
from hub.meeting.conditions import begun
from office.convening import records, registering, sending
from office.convening.forms import DetailsForm
from office.convening.paper import FILE_NAME, ingredients, notice_docx, usual_text
from office.convening.placeholders import BRACKETS, event_heading, value_for, values_of
from office.convening.rules import Line, Summons, events_of, readiness
from office.documents.dossiers.folders import folders_of
from office.documents.rules import State
from office.kit.changes import change
from office.kit.download import download, make_file
from office.kit.jobs import enqueue
from office.kit.rendering import show
from office.kit.written import weekday
from office.members.letters import Mailing, addresses
from office.members.rules import Delegate, roster_of
from office.session.paper.blocks import DOTS
from office.session.visiting import Held, held, refuse_changed

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask

# The copy that is signed has room for a pen where the others have a name.
ANYBODY = Delegate(id="", name=DOTS, listed=DOTS, group=DOTS)


class Standing(NamedTuple):
    """An item with its documents."""

    line: Line
    day: date | None
    issued: int
    total: int
    state: str
    days_late: int | None


def front(ask: Ask, refusal: Refused | None = None) -> Response:
    found = held(ask)
    roster = roster_of(found.meeting)
    with ask.site.office.connect() as connection:
        summons = draft(connection, ask, found)
        if summons is None or not roster:
            return show(ask, "convening/unready.html", held=found)
        values = _before_sending(connection, ask, found, summons)
        issue = records.issue_of(connection, found.number)
        same = issue if issue and issue.summons == summons else None
        letters = sending.mailing(same) if same else Mailing(sending.LETTERS, 0)
        occasion = same.occasion if same else ""
        delivery = letters.delivery(connection, ask.site.doors.settings, occasion, roster)
    values |= {"summons": summons, "issue": issue, "roster": roster, "delivery": delivery}
    values |= {"changed": issue and not same, "joined": issue and issue.roster != tuple(roster)}
    status = 400 if refusal else 200
    return show(ask, "convening/front.html", status, held=found, refusal=refusal, **values)


def send(ask: Ask) -> Response:
    """Send what the page showed. Pressed again, it reaches only those who have no letter."""
    found, today = held(ask), ask.today
    roster = roster_of(found.meeting)
    try:
        with change(ask.site.office, ask.by, ask.now) as c:
            summons = _required(c.connection, ask, found)
            refuse_changed(ask, summons)
            if summons.last_day < today:
                raise Refused("convening.over")
            issue = sending.publish(c, found.number, summons, roster)
            settings = ask.site.doors.settings
            sending.mailing(issue).send(c.connection, settings, issue.occasion, roster, today)
    except Refused as refusal:
        return front(ask, refusal)
    return ask.go(f"{found.path}/convening")


def register(ask: Ask) -> Response:
    """Put the notice into the outgoing register, where it gets its number."""
    found = held(ask)
    with change(ask.site.office, ask.by, ask.now) as c:
        paper = registering.enter(c, found.number, _required(c.connection, ask, found))
    return ask.go(f"/office/outgoing/{paper}")


def trial(ask: Ask) -> Response:
    found, person = held(ask), ask.session.person
    with ask.site.office.connect() as connection:
        address = addresses(connection).get(person)
    if address is None:
        return front(ask, Refused("convening.own_address"))
    with write(ask.site.office) as connection:
        summons = to_builtins(_required(connection, ask, found))
        args = {"session": found.number, "summons": summons, "address": address}
        enqueue(connection, sending.TRIAL, args | {"language": ask.here.language}, owner=person)
    return ask.go("/office/jobs")


def details(ask: Ask) -> Response:
    found = held(ask)
    with ask.site.office.connect() as connection:
        form = DetailsForm(ask.here.language, None, records.typed_details(connection, found.number))
    return show(ask, "convening/details.html", held=found, form=form)


def save_details(ask: Ask) -> Response:
    found = held(ask)
    with change(ask.site.office, ask.by, ask.now) as c:
        stored = records.typed_details(c.connection, found.number)
        form = DetailsForm(ask.here.language, ask.form, stored)
        form.opening = next((one.day for one in events_of(found.meeting)), None)
        if form.accepted():
            sending.keep_details(c, found.number, form.data)
            return ask.go(f"{found.path}/convening")
    return show(ask, "convening/details.html", 400 if form.errors else 200, held=found, form=form)


def preview(ask: Ask) -> Response:
    """Show what a delegate will read."""
    found = held(ask)
    with ask.site.office.connect() as connection:
        summons = _required(connection, ask, found)
        papers = records.papers_for(connection, records.as_delegate(""), found.number)
    return show(ask, "convening/preview.html", 200, held=found, **shown(ask, summons, papers))


def as_file(ask: Ask) -> Response:
    """Hand out the notice to sign, or with `?person` one delegate's to print."""
    found, person = held(ask), ask.query.get("person", "")
    to = next((one for one in roster_of(found.meeting) if one.id == person), ANYBODY)
    with ask.site.office.connect() as connection:
        summons = _required(connection, ask, found)
        papers = records.papers_for(connection, records.as_delegate(person), found.number)
    made = make_file(notice_docx, *ingredients(ask.site.doors.settings, summons, to, papers))
    return download(ask, made, FILE_NAME)


def shown(ask: Ask, summons: Summons, papers: records.Papers) -> dict[str, object]:
    """Return the values of the macro `notice`."""
    language = ask.here.language
    facts, heading = values_of(summons, language, None), partial(event_heading, language)
    return {"summons": summons, "papers": papers, "said": facts, "heading_of": heading}


def draft(connection: Connection, ask: Ask, found: Held) -> Summons | None:
    language = ask.site.doors.settings.language
    return records.draft_of(connection, found.number, found.meeting, ask.today, language)


def _required(connection: Connection, ask: Ask, found: Held) -> Summons:
    summons = draft(connection, ask, found)
    if summons is None:
        raise Refused("convening.unready")
    return summons


def _before_sending(
    connection: Connection, ask: Ask, found: Held, summons: Summons
) -> dict[str, object]:
    customs, today = records.customs_of(connection), ask.today
    language, opening = ask.site.doors.settings.language, summons.first_day
    filling = partial(value_for, values=values_of(summons, language, None))
    late = None if begun(found.meeting) else (today - opening).days + customs.document_days
    return {
        "items": _standings(connection, ask, found, summons, late),
        "view": ask.query.get("view", ""),
        "excerpt": [
            BRACKETS.sub(filling, one) for one in customs.excerpt or usual_text(language)[:2]
        ],
        "customs": customs,
        "begun": begun(found.meeting),
        "send_by": opening - timedelta(days=customs.notice_days),
        "today": today,
        "spoken": partial(weekday, ask.here.language, this_year=today.year),
    }


def _standings(
    connection: Connection, ask: Ask, found: Held, summons: Summons, late: int | None
) -> list[Standing]:
    folders = {one.id: one for one in folders_of(connection, ask, found)}
    days, standings = {one.id: one.day for one in summons.events}, []
    for line in summons.lines:
        folder = folders[line.item]
        living = [it for it in folder.papers if it.issued or it.latest.state != State.WITHDRAWN]
        counts = sum(one.issued is not None for one in living), len(living)
        state = readiness(line, *counts, late, lacks=folder.missing is not None)
        standings.append(Standing(line, days.get(line.sitting), *counts, state, late))
    return standings
