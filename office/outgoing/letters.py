"""What every letter of the Standing Committee needs: who signs it, and its two files."""

from __future__ import annotations

import io
import operator
from typing import TYPE_CHECKING

from msgspec import Struct
from msgspec.structs import replace

from hub.clock import localtime
from hub.meeting.base import HALL
from hub.meeting.people import Role
from office.kit.council.workspace import (
    for_delegation,
)
from office.kit.files.content import save_file
from office.kit.tables.words import normalize_text
from office.official.files import official_docx, official_pdf
from office.outgoing.issuers import delegation_signers
from office.outgoing.series import symbol_of
from office.registers.books import paper_mark

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Engine

    from hub.settings import Settings
    from hub.web.requests import PageRequest
    from office.official.document import Official


class Sender(Struct, frozen=True):
    """What a letter needs of the session at hand, which a job cannot read by itself."""

    council: str
    mark: str
    name: str
    person: str  # none: the letter can be signed in ink only


def sender_named(request: PageRequest, named: str) -> Sender:
    """The signer is whom the office has named, or else the chair."""
    if for_delegation():
        return _delegation_sender(request, named)
    meeting = request.site.council_session()
    chair = meeting.rooms[HALL].presiding if HALL in meeting.rooms else None
    leaders = [
        entry
        for entry in meeting.people.values()
        if entry.id == chair or Role.PRESIDIUM in entry.roles
    ]
    leaders.sort(key=lambda entry: entry.id != chair)
    signer = next(
        (
            leader
            for leader in leaders
            if not named or normalize_text(leader.name) == normalize_text(named)
        ),
        None,
    )
    name, person = (signer.name, signer.id) if signer else (named, "")
    return Sender(request.site.council(), paper_mark(request), name, person)


def _delegation_sender(request: PageRequest, named: str) -> Sender:
    for signer in delegation_signers(request).values():
        if not named or normalize_text(signer.name) == normalize_text(named):
            return Sender(request.site.council(), paper_mark(request), signer.name, signer.person)
    return Sender(request.site.council(), paper_mark(request), named, "")


def with_symbol(office: Engine, official: Official, series: str) -> Official:
    """Print the series' symbol after the blank for the number, for a copy signed by hand."""
    with office.connect() as connection:
        symbol = symbol_of(connection, series, localtime(official.made_at).date())
    return replace(official, symbol=symbol)


def typeset(
    office: Engine,
    settings: Settings,
    official: Official,
    make: Callable[..., bytes] = operator.call,
) -> tuple[str, str]:
    """Return the digests of PDF and DOCX; a page passes `make_file` as `make`."""
    result = (io.BytesIO(make(kind, official)) for kind in (official_pdf, official_docx))
    pdf, docx = (save_file(office, settings, content, official.made_at) for content in result)
    return pdf, docx
