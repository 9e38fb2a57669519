"""What every letter of the Standing Committee needs: who signs it, and its two files."""

from __future__ import annotations

import io
from typing import TYPE_CHECKING

from msgspec import Struct

from hub.meeting.base import HALL
from hub.meeting.people import Role
from office.kit.files.content import save_file
from office.kit.tables.words import plain
from office.official.files import official_docx, official_pdf
from office.registers.books import paper_mark

if TYPE_CHECKING:
    from collections.abc import Callable

    from sqlalchemy import Engine

    from hub.settings import Settings
    from hub.web.asking import Ask
    from office.official.document import Official


class Sender(Struct, frozen=True):
    """What a letter needs of the session at hand, which a job cannot read by itself."""

    council: str
    mark: str
    name: str
    person: str  # none: the letter can be signed in ink only


def sender_named(ask: Ask, named: str) -> Sender:
    """The signer is whom the office has named, or else the chair."""
    meeting = ask.site.at_hand()
    chair = meeting.rooms[HALL].presiding if HALL in meeting.rooms else None
    leaders = [it for it in meeting.people.values() if it.id == chair or Role.PRESIDIUM in it.roles]
    leaders.sort(key=lambda one: one.id != chair)
    signer = next((one for one in leaders if not named or plain(one.name) == plain(named)), None)
    name, person = (signer.name, signer.id) if signer else (named, "")
    return Sender(ask.site.council(), paper_mark(ask), name, person)


def typeset(
    office: Engine, settings: Settings, official: Official, make: Callable[..., bytes]
) -> tuple[str, str]:
    """Return the digests of PDF and DOCX; `make` calls a function here or in a child process."""
    made = (io.BytesIO(make(kind, official)) for kind in (official_pdf, official_docx))
    pdf, docx = (save_file(office, settings, content, official.made_at) for content in made)
    return pdf, docx
