"""The record of an annulled number, to be printed and signed."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from hub.auth import accounts
from hub.catalogue import LANGUAGES, text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.kit.changes import history
from office.kit.download import download, make_file
from office.kit.tables.cells import written
from office.official.document import Official, Paragraph, Signer
from office.official.files import official_pdf, place_of
from office.outgoing.flow import State
from office.outgoing.reading import asked_paper, heading_of
from office.outgoing.sending import deliveries_of
from office.outgoing.tables import outgoing
from office.registers.books import paper_mark

if TYPE_CHECKING:
    from sqlalchemy import Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.kit.changes import Revision

say = partial(text, LANGUAGES[0])  # it is filed with the register, whoever prints it


def record(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        row = asked_paper(connection, ask)
        sent = [one.name for one in deliveries_of(connection, [row.id])[row.id] if one.sent_on]
        past = history(connection, outgoing, row.id)
    act = next((it for it in past if it.after and it.after["state"] == State.ANNULLED), None)
    if act is None:
        raise Refused("doors.no_page")
    paper = _official(ask, row, act, sent)
    name = f"{say('outgoing.record_name')} {row.notation.replace('/', '-')}.pdf"
    return download(ask, make_file(official_pdf, paper), name)


def _official(ask: Ask, row: Row[Any], act: Revision, sent: list[str]) -> Official:
    who, when = accounts.names(ask.site.doors).get(act.actor, act.actor), hall_time(act.at)
    facts = {"number": row.notation, "day": written(row.day), "signer": row.signer or "…"}
    lines = (
        say("outgoing.record_act", time=f"{when:%H:%M}", day=written(when.date()), who=who),
        say("outgoing.record_paper", title=heading_of(row.series, row.title), **facts),
        say("outgoing.record_reason", reason=row.reason.rstrip(".")),
        say("outgoing.record_sent", to="; ".join(sent)) if sent else say("outgoing.record_unsent"),
        say("outgoing.record_end", number=row.notation, year=row.year),
    )
    head = Signer("head", say("outgoing.record_head"), "")
    return Official(
        kind=say("outgoing.type_minutes").upper(),
        title=say("outgoing.record_title", number=row.notation),
        council=ask.site.council(),
        blocks=tuple(map(Paragraph, lines)),
        signers=(Signer("clerk", say("outgoing.record_clerk"), who), head),
        place=row.place or place_of(ask.site.council()),
        day=when.date().isoformat(),
        mark=paper_mark(ask),
        made_at=act.at,
    )
