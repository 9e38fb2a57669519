"""The letter that corrects an issued resolution's form or typing: Decree 30/2020, Article 18(3).

The letter's subject holds the id of the edition that it corrects.
"""

from msgspec import Struct
from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.web.requests import PageRequest
from office.decisions.record.resolutions.store import (
    ISSUED,
    READERS,
    WRITERS,
    list_resolutions,
    path_of,
)
from office.decisions.record.resolutions.tables import resolutions
from office.kit.formats import parse_id
from office.papers.outgoing.errata import ERRATUM
from office.papers.outgoing.operations import State
from office.papers.outgoing.series import LETTER
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.drafts import PaperDraft, say
from office.papers.paperwork.figures import require_filled
from office.papers.paperwork.store import Edition, get_edition, last_editions
from office.text.official.document import DOTS
from office.text.official.texts import dated, lower_first, territory_of


class Erratum(Struct, frozen=True):
    """What a resolution's page shows of the letter that corrects it."""

    subject: str
    editions: dict[str, Edition]
    issued: Edition | None
    may_open: bool


def erratum_subject(edition: int) -> str:
    return f"{ERRATUM}:{edition}"


def erratum_subjects(connection: Connection, subject: str) -> list[str]:
    """Return the subjects of the letters that may correct any edition of a resolution."""
    editions = connection.scalars(select(outgoing.c.id).filter_by(subject=subject))
    return [erratum_subject(edition) for edition in editions]


def load_erratum(request: PageRequest, key: str) -> PaperDraft | None:
    """Return the draft of the letter for the edition whose id is `key`, if the user may read it.

    A closed sitting's resolution has none, because letters are open.
    """
    edition = get_edition(request.db, parse_id(key))
    rows = list_resolutions(request.db, resolutions.c.paper == parse_id(key))
    if not (edition and edition.day and key == str(edition.id) and rows) or rows[0].withheld:
        return None
    row, roles = rows[0], request.user.roles_in(rows[0].session)
    if not roles & READERS:
        return None
    assert row.locked is not None, "a resolution with a paper has its submitted text"
    facts = say(
        "resolutions.erratum_facts",
        number=edition.notation,
        day=dated(edition.day),
        title=lower_first(row.locked["title"]),
        territory=territory_of(row.locked["council"]),
    )
    page = f"{ISSUED}/{row.id}" if row.closed else path_of(row.session, row.item)
    return PaperDraft(
        type=LETTER,
        title=say("resolutions.erratum_title", number=edition.notation),
        facts=facts,
        text=say("resolutions.erratum_text", blank=DOTS),
        recipients=edition.recipients,
        parent=(edition.title, page),
        may_edit=bool(roles & WRITERS),
        lacks="" if edition.state == State.ISSUED else "paperwork.nothing_to_correct",
        notes=(text(request.user.language, "resolutions.erratum_about"),),
        check=require_filled,
    )


def section(request: PageRequest, subject: str) -> Erratum | None:
    """Return what a resolution's page shows of its correcting letter, or None if nothing.

    Everybody sees an issued letter. Opening the letter's own page needs a role in the session.
    """
    rows = list_resolutions(
        request.db, (outgoing.c.subject == subject) & (outgoing.c.state == State.ISSUED)
    )
    if not rows or rows[0].withheld:
        return None
    assert rows[0].paper is not None, "the condition is on its paper"
    letter = erratum_subject(rows[0].paper)
    editions = last_editions(request.db, [letter])
    is_issued = letter in editions and editions[letter].state == State.ISSUED
    issued = editions[letter].current if is_issued else None
    allowed_roles = READERS if editions else WRITERS  # only a writer may begin the letter
    may_open = bool(request.user.roles_in(rows[0].session) & allowed_roles)
    return Erratum(letter, editions, issued, may_open) if issued or may_open else None
