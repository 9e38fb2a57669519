"""Corrects an issued paper by another of its type, which names it and replaces it.

A correction's subject names the edition that it corrects. The module that owns the first paper
keeps referring to that one, so its hooks never see a correction.
"""

import re
from collections.abc import Sequence

from msgspec.structs import asdict, replace
from sqlalchemy import Connection, select

from hub.web.requests import PageRequest
from office.kit.formats import parse_id
from office.kit.subjects import Subject
from office.papers.outgoing.operations import CORRECTION, State
from office.papers.outgoing.recipients import addressees
from office.papers.outgoing.series import kind_of
from office.papers.outgoing.tables import deliveries, outgoing
from office.papers.paperwork import store
from office.papers.paperwork.drafts import PaperDraft, load_draft, say
from office.papers.paperwork.secrecy import is_withheld
from office.papers.paperwork.store import Edition, correction_subject
from office.papers.paperwork.tables import texts
from office.text.official.document import Block, Paragraph
from office.text.official.prose import words_of
from office.text.official.texts import dated

CORRECTED = (
    select(outgoing.c.id)
    .where(outgoing.c.state == State.ISSUED, store.REPLACED_BY.is_not(None))
    .correlate(None)
)
_CLOSING = re.compile(
    r"(?i)(xin )?(trân trọng|chân thành cảm ơn|trên đây là)\b"
    r"|[^.]*\btrân trọng (báo cáo|thông báo|cảm ơn|kính trình)[./ ]*$"
)


def load_correction(request: PageRequest, key: str) -> PaperDraft | None:
    """Return the draft of the correction of edition `key`, or None if nobody has begun one.

    It is the corrected paper's own draft, which also goes to that paper's recipients.
    """
    corrected = store.get_edition(request.db, parse_id(key))
    if corrected is None or key != str(corrected.id) or not is_begun(request.db, corrected):
        return None
    stands = corrected.state == State.ISSUED and not is_withheld(request.db, corrected)
    draft = load_draft(request, corrected.subject)
    if draft is None:
        return None
    lacks = "" if stands else "paperwork.nothing_to_correct"
    # Whoever got the first paper must get its correction.
    former = tuple(addressees(corrected.recipients)[0])
    return replace(
        draft,
        recipients=tuple(dict.fromkeys((*former, *draft.recipients))),
        also_to=former,
        lacks=lacks,
        obsolete="",
        settled=None,
        notes=(),
        links=(),
        on_submit=None,
    )


def is_begun(connection: Connection, corrected: Edition) -> bool:
    """Return whether an edition's correction is being written, or was submitted."""
    written = select(texts.c.id).filter_by(subject=correction_subject(corrected))
    return bool(connection.scalar(written) or correction_of(connection, corrected))


def begin_correction(connection: Connection, corrected: Edition) -> None:
    """Start a correction with a copy of the corrected paper's edits, unless it is begun."""
    if not is_begun(connection, corrected):
        stored = store.stored_text(connection, corrected.subject)
        written = replace(stored, submitted_facts="", submitted_text="")
        store.store_text(connection, correction_subject(corrected), **asdict(written))


def correction_of(connection: Connection, corrected: Edition) -> Edition | None:
    """Return the edition that replaces another, if it is on its way or issued."""
    subject = correction_subject(corrected)
    edition = store.last_editions(connection, [subject]).get(subject)
    return edition if edition and edition.stands else None


def corrected_edition(connection: Connection, subject: str) -> Edition | None:
    """Return the edition that a paper corrects, or None if it is no correction."""
    parsed = Subject.parse(subject)
    return store.get_edition(connection, parsed.id) if parsed.kind == CORRECTION else None


def first_subject(connection: Connection, subject: str) -> str:
    """Follow corrections back to the original paper, and return its subject."""
    corrected = corrected_edition(connection, subject)
    return first_subject(connection, corrected.subject) if corrected else subject


def replaced_edition(connection: Connection, subject: str) -> Edition | None:
    """Return the edition that a paper replaces, if any.

    That is the one it corrects, or else its own last edition that was issued and then annulled.
    """
    if corrected := corrected_edition(connection, subject):
        return corrected
    annulled = store.load_editions(
        connection,
        outgoing.c.subject == subject,
        outgoing.c.state == State.ANNULLED,
        outgoing.c.id.in_(select(deliveries.c.outgoing)),  # it has recipients once it is issued
    )
    return annulled[-1] if annulled else None


def replacement_note(old: Edition | None, blocks: Sequence[Block]) -> tuple[Block, ...]:
    """Return the sentence that names a replaced paper, unless the body names it."""
    if not (old and old.day) or old.notation in words_of(blocks):
        return ()
    kind = say(f"outgoing.type_{kind_of(old.series)}")
    sentence = say("paperwork.replaces", kind=kind, number=old.notation, day=dated(old.day))
    return (Paragraph(sentence),)


def with_replacement_note(old: Edition | None, blocks: Sequence[Block]) -> tuple[Block, ...]:
    """Return a body with the sentence that names a replaced paper, before its closing formulas."""
    at = len(blocks)
    while at and _is_closing(blocks[at - 1]):
        at -= 1
    return (*blocks[:at], *replacement_note(old, blocks), *blocks[at:])


def _is_closing(block: Block) -> bool:
    """Return whether a block is a closing formula, such as "Trân trọng"."""
    return isinstance(block, Paragraph) and bool(_CLOSING.match(block.text))
