"""The record of an annulled number, to be printed and signed."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from hub.auth import accounts
from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from hub.errors import NotFound
from office.kit.changes import history
from office.kit.download import download, make_file
from office.kit.tables.cells import format_value
from office.official.document import Official, Paragraph, Signer
from office.official.files import official_pdf, place_of
from office.outgoing.issuers import get_issuer
from office.outgoing.operations import State
from office.outgoing.queries import get_paper, heading_of
from office.outgoing.recipients import deliveries_of
from office.outgoing.series import body_of
from office.outgoing.tables import outgoing
from office.registers.books import paper_mark

if TYPE_CHECKING:
    from sqlalchemy import Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.kit.changes import Revision

say = partial(text, LANGUAGES[0])  # it is filed with the register, whoever prints it


def record(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        row = get_paper(connection, request)
        sent = [
            entry.name for entry in deliveries_of(connection, [row.id])[row.id] if entry.sent_on
        ]
        past = history(connection, outgoing, row.id)
    action = next(
        (
            revision
            for revision in past
            if revision.after and revision.after["state"] == State.ANNULLED
        ),
        None,
    )
    if action is None:
        raise NotFound
    paper = _official(request, row, action, sent)
    name = f"{say('outgoing.record_name')} {row.notation.replace('/', '-')}.pdf"
    return download(request, make_file(official_pdf, paper), name)


def _official(request: PageRequest, row: Row[Any], action: Revision, sent: list[str]) -> Official:
    who, when = (
        accounts.names(request.site.auth).get(action.actor, action.actor),
        localtime(action.at),
    )
    facts = {"number": row.notation, "day": format_value(row.day), "signer": row.signer or "…"}
    lines = (
        say("outgoing.record_act", time=f"{when:%H:%M}", day=format_value(when.date()), who=who),
        say("outgoing.record_paper", title=heading_of(row.series, row.title), **facts),
        say("outgoing.record_reason", reason=row.reason.rstrip(".")),
        say("outgoing.record_sent", to="; ".join(sent)) if sent else say("outgoing.record_unsent"),
        say("outgoing.record_end", number=row.notation, year=row.year),
    )
    with request.site.office.connect() as connection:
        issuer = get_issuer(connection, body_of(row.series), request.site.council())
    head = Signer("head", say("outgoing.record_head"), "")
    return Official(
        kind=say("outgoing.type_minutes").upper(),
        title=say("outgoing.record_title", number=row.notation),
        council=issuer.letterhead,
        blocks=tuple(map(Paragraph, lines)),
        signers=(Signer("clerk", say("outgoing.record_clerk"), who), head),
        place=row.place or place_of(request.site.council()),
        day=when.date().isoformat(),
        mark=paper_mark(request),
        made_at=action.at,
    )
