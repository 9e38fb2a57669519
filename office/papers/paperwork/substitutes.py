"""Asks why somebody signs in another's place, keeps the reason, and shows it to the signers."""

from collections.abc import Iterator

from sqlalchemy import select

from hub.catalogue import text
from hub.errors import UserError
from hub.web.requests import PageRequest
from hub.web.typed_text import one_line, within
from office.kit.changes import Change
from office.papers.outgoing.hooks import SigningNote
from office.papers.outgoing.operations import UNISSUED
from office.papers.outgoing.tables import outgoing
from office.papers.paperwork.tables import substitutions

LONGEST_REASON = 500


def read_reason(request: PageRequest, *, is_substitute: bool) -> str:
    """Return the form's reason for a substitute signer, and refuse a substitute without one."""
    if not is_substitute:
        return ""
    if reason := one_line(request.form.get("substitute_reason", "")).strip():
        return within(reason, LONGEST_REASON)
    raise UserError("paperwork.substitute_needs_reason")


def store_reason(tx: Change, edition: int, reason: str) -> None:
    """Keep with a submitted paper why a substitute signs it, if one does."""
    if reason:
        tx.connection.execute(substitutions.insert().values(paper=edition, reason=reason))


def signing_notes(request: PageRequest, paper: int) -> Iterator[SigningNote]:
    """Yield a note with the reason for a paper's substitute signer, until it is issued."""
    query = select(substitutions.c.reason, outgoing.c.link).join_from(substitutions, outgoing)
    query = query.where(outgoing.c.id == paper, outgoing.c.state.in_(UNISSUED))
    rows = request.db.execute(query).all()
    language = request.user.language
    for reason, link in rows:
        note = text(language, "paperwork.substitute_signs", reason=reason)
        yield SigningNote(note, link, text(language, "paperwork.substitute_paper"))
