"""A clerk's edits to the brief of an agenda item, and their deletion when it becomes secret."""

from collections.abc import Collection
from typing import Any

from sqlalchemy import ColumnElement, select

from hub.errors import UserError
from office.casework.petitions.store import OWN
from office.casework.petitions.tables import Petition, petitions
from office.home.item_briefs.shapes import Entry
from office.home.item_briefs.tables import answers, extracts, hidden_lines, links
from office.kit.changes import Change
from office.kit.fingerprints import fingerprint_of
from office.kit.formats import parse_id
from office.kit.redaction import redact_rows
from office.oversight.ledger.tables import promises
from office.oversight.ledger.thread import HEAD
from office.sessions.documents.tables import documents, renditions, versions

LONGEST_ANSWER = 1000


def set_hidden(tx: Change, session: int, item: str, entry: str, *, hidden: bool) -> None:
    key = {"session": session, "item": item, "line": entry}
    existing = tx.connection.scalar(select(hidden_lines.c.id).filter_by(**key))
    if hidden and not existing:
        tx.insert(hidden_lines, **key)
    elif existing and not hidden:
        tx.delete(hidden_lines, existing)


def save_answer(tx: Change, entry: Entry, answer: str, seen: str) -> None:
    """Record the drafter's answer to a point. An empty one is removed.

    `seen` is the fingerprint of the answer that the form showed.
    """
    if len(answer) > LONGEST_ANSWER:
        raise UserError("parts.too_long", count=len(answer), limit=LONGEST_ANSWER)
    rendition = tx.connection.scalar(select(versions.c.rendition).filter_by(id=entry.version))
    key = {"rendition": rendition, "line": entry.key}
    existing = tx.connection.execute(select(answers).filter_by(**key)).first()
    stored = existing.text if existing else ""
    if stored != answer and seen != fingerprint_of(stored):
        raise UserError("item_briefs.answered_meanwhile", answer=stored)
    if existing and answer:
        tx.update(answers, existing.id, text=answer)
    elif existing:
        tx.delete(answers, existing.id)
    elif answer:
        tx.insert(answers, **key, text=answer)


def link_petition(tx: Change, session: int, item: str, code: str) -> int:
    """Link the petition with this code or number to an item, or raise UserError.

    Return its id, or that of the petition into which it was merged.
    """
    number = parse_id(code.upper().removeprefix("KN").strip("- ").lstrip("0"))
    named = petitions.c.code.in_((code.upper(), f"KN-{number:04}"))
    petition = tx.connection.scalar(select(HEAD).where(named, OWN))
    if petition is None:
        raise UserError("item_briefs.no_petition", code=code)
    _link(tx, session, item, petition=petition)
    return int(petition)


def link_promise(tx: Change, session: int, item: str, promise: str) -> None:
    if not tx.connection.scalar(select(promises.c.id).filter_by(id=promise)):
        raise UserError("ledger.gone")
    _link(tx, session, item, promise=promise)


def unlink(tx: Change, session: int, item: str, link: int) -> None:
    if tx.connection.scalar(select(links.c.id).filter_by(id=link, session=session, item=item)):
        tx.delete(links, link)


def _link(
    tx: Change, session: int, item: str, *, petition: int | None = None, promise: str | None = None
) -> None:
    target: dict[str, Any] = {"promise": promise} if petition is None else {"petition": petition}
    if not tx.connection.scalar(select(links.c.id).filter_by(session=session, item=item, **target)):
        tx.insert(links, session=session, item=item, **target)


def forget_erased(tx: Change) -> None:
    """Delete what was quoted from, or answered to, a file that is erased as a state secret."""
    _forget(tx, renditions.c.state == "erased")


def forget_item(tx: Change, session: int, items: Collection[str]) -> None:
    """Delete the quotations, answers and links of items that have become a state secret."""
    here = (documents.c.session == session) & documents.c.item.in_(items)
    _forget(tx, renditions.c.id.in_(select(versions.c.rendition).join(documents).where(here)))
    linked = select(links.c.id).where(links.c.session == session, links.c.item.in_(items))
    for link in tx.connection.scalars(linked).all():
        tx.delete(links, link)


def _forget(tx: Change, which: ColumnElement[bool]) -> None:
    """Delete the extracts, and blank the answers, of the renditions that meet a condition."""
    gone = select(renditions.c.id).where(which)
    quoting = extracts.c.rendition.in_(gone) | extracts.c.against.in_(gone)
    tx.connection.execute(extracts.delete().where(quoting))
    redact_rows(tx, answers.c.rendition, set(tx.connection.scalars(gone)), text="")


def follow_rejoined(tx: Change, part: int, original: Petition) -> None:
    for link in tx.connection.execute(select(links).filter_by(petition=part)).all():
        same = select(links.c.id).filter_by(
            session=link.session, item=link.item, petition=original.id
        )
        if tx.connection.scalar(same):
            tx.delete(links, link.id)
        else:
            tx.update(links, link.id, petition=original.id)
