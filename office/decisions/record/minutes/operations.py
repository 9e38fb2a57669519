"""Changes, inserts and deletes paragraphs, each with its reason, and takes such an edit back.

`seen` is the fingerprint of the paragraph as the editor saw it. A row whose `holds` is false is an
edit that was taken back.
"""

from collections.abc import Iterable

from msgspec import Struct, to_builtins
from sqlalchemy import select

from hub.errors import UserError
from office.decisions.record.drafting.wording import DraftParagraph
from office.decisions.record.minutes.checks import JournalCheck
from office.decisions.record.minutes.queries import Minutes
from office.decisions.record.minutes.rules import (
    Entry,
    fingerprint_paragraph,
    normalize_paragraph,
    tidy,
)
from office.decisions.record.minutes.tables import edits
from office.kit.changes import Change
from office.sessions.documents.tables import paper_items
from office.text.official.document import Paragraph

LONGEST_PARAGRAPH, REASON_LETTERS = 100_000, 500


class ParagraphEdit(Struct, frozen=True):
    """A requested edit of a paragraph.

    `after` is given for a new paragraph, `seen` for an old one.
    """

    key: str
    paragraph: Paragraph
    seen: str = ""
    after: str = ""


def save_edits(tx: Change, minutes: Minutes, edits: Iterable[ParagraphEdit], reason: str) -> None:
    """Store all the edits or none. `minutes` must have been read inside the same change."""
    _require_unlocked(tx, minutes)
    if not (reason := _within(tidy(reason), REASON_LETTERS)):
        raise UserError("minutes.reason_needed")
    known = {element.paragraph.key: element for element in minutes.entries}
    places = {key: element.paragraph for key, element in known.items()}
    check = JournalCheck(minutes.account, minutes.entries)
    for edit in edits:
        entry, place = known.get(edit.key), places.get(edit.key) or places.get(edit.after)
        if place is None:
            raise UserError("minutes.line_gone")
        if place.item in minutes.account.secret:
            raise UserError("minutes.on_paper")
        if entry and entry.seen not in (edit.seen, fingerprint_paragraph(edit.paragraph)):
            raise UserError("minutes.colleague")
        if finding := check.refusal(entry, place, normalize_paragraph(edit.paragraph)):
            raise UserError(finding.key)
        _store(tx, minutes, edit, entry, place, reason)
        places[edit.key] = place


def _position_columns(
    edit: ParagraphEdit, entry: Entry | None, place: DraftParagraph
) -> dict[str, object]:
    """Return the columns that say where an edit stands, and which text it replaces."""
    after = entry.hand.after if entry and entry.hand and entry.pending else edit.after
    original = entry.source if entry and entry.pending else entry.paragraph.text if entry else ""
    return {"after": after, "item": place.item, "event": place.events[0], "original": original}


def _store(
    tx: Change,
    minutes: Minutes,
    edit: ParagraphEdit,
    entry: Entry | None,
    place: DraftParagraph,
    reason: str,
) -> None:
    """Insert or update the row of one edit.

    An edit that restores the paragraph's original text is stored as taken back.
    """
    paragraph = normalize_paragraph(edit.paragraph)
    base = next(
        (element.paragraph for element in minutes.base if element.paragraph.key == edit.key), None
    )
    holds = (
        fingerprint_paragraph(paragraph) != fingerprint_paragraph(base.block)
        if base
        else bool(paragraph.text)
    )
    if not (holds or (entry and entry.pending)):
        raise UserError("minutes.unchanged" if entry else "minutes.text_needed")
    words = {"text": _within(paragraph.text, LONGEST_PARAGRAPH), "bold": list(paragraph.bold)}
    words |= {"runs": to_builtins(paragraph.runs), "inset": to_builtins(paragraph.inset)}
    values = _position_columns(edit, entry, place)
    values |= words | {
        "reason": reason,
        "style": paragraph.style,
        "author": tx.by.actor,
        "at": tx.now,
        "holds": holds,
    }
    identity = _edit_key(minutes, edit.key)
    if id := tx.connection.scalar(select(edits.c.id).filter_by(**identity)):
        tx.update(edits, id, **values)
    else:
        tx.insert(edits, **identity, **values)


def take_back(tx: Change, minutes: Minutes, key: str, seen: str) -> None:
    """Take back the pending edit of a paragraph, unless a colleague has changed it since `seen`."""
    _require_unlocked(tx, minutes)
    entry = next(
        (
            element
            for element in minutes.entries
            if element.paragraph.key == key and element.pending
        ),
        None,
    )
    if entry is None:
        return  # pressed twice, or a colleague was quicker
    if entry.seen != seen:
        raise UserError("minutes.colleague")
    id = tx.connection.execute(select(edits.c.id).filter_by(**_edit_key(minutes, key))).scalar_one()
    tx.update(edits, id, holds=False)


def require_same_secrets(tx: Change, minutes: Minutes) -> None:
    """Refuse if an item has been marked secret since the account was read."""
    marked = select(paper_items.c.item).filter_by(session=minutes.account.session)
    if not minutes.account.secret.issuperset(tx.connection.scalars(marked)):
        raise UserError("changed_meanwhile")


def _require_unlocked(tx: Change, minutes: Minutes) -> None:
    """Refuse while a paper of the minutes is being signed, or if a new secret was marked."""
    require_same_secrets(tx, minutes)
    if minutes.course.under_way:
        raise UserError("minutes.locked")


def _edit_key(minutes: Minutes, key: str) -> dict[str, object]:
    return {"session": minutes.account.session, "layer": minutes.layer, "key": key}


def _within(raw_value: str, limit: int) -> str:
    if len(raw_value) > limit:
        raise UserError("parts.too_long", count=len(raw_value), limit=limit)
    return raw_value
