"""Adds an imported act to the register, with its text and the relations that it proposes."""

from __future__ import annotations

from datetime import date, timedelta
from hashlib import sha256
from typing import TYPE_CHECKING

from sqlalchemy import select

from office.kit.tables.words import normalize_text
from office.library.acts import cited_reference, find_acts
from office.library.texts import store_text
from office.record.life.matching import Reference
from office.record.life.operations import mark, stored_issuer
from office.record.life.rules import LinkState, Stage, encode_places, entered_key
from office.record.life.tables import entered, link_passages, links

if TYPE_CHECKING:
    from sqlalchemy import Connection

    from office.kit.changes import Change
    from office.library.reading.acts import ParsedAct
    from office.record.resolutions.effect import IssuedResolution


def add_act(tx: Change, parsed: ParsedAct, file_name: str, digest: str | None) -> tuple[str, bool]:
    """Store an act with its text and proposals. Return its key, and False for a duplicate."""
    words = " ".join(line for section in parsed.sections for line in section.paragraphs).split()
    identity = [parsed.issuer, parsed.number, str(parsed.day), *(words or [file_name])]
    text_digest = sha256(" ".join(identity).encode(errors="replace")).hexdigest()
    same = (entered.c.text_digest == text_digest) | (entered.c.file == (digest or ""))
    if id := tx.connection.scalar(select(entered.c.id).where(same)):
        return entered_key(id), False
    issuer = stored_issuer(tx.connection, parsed.issuer)
    source = {"file_name": file_name, "file": digest, "text_digest": text_digest}
    known = _registered(tx.connection, parsed, issuer)
    if known and (known.kept or known.file_name):
        return known.key, False
    if known:
        key = known.key
        tx.update(entered, known.id, **source)
    else:
        facts = {"title": parsed.title or file_name, "notation": parsed.number, "day": parsed.day}
        facts |= {"kind": parsed.kind, "issuer": issuer, "period_end": parsed.period_end}
        review = {"imported": True, "checked": False, "doubts": " ".join(parsed.doubts)}
        key = entered_key(tx.insert(entered, **facts, **source, **review))
        if parsed.effective:
            mark(tx, key, Stage.IN_FORCE, parsed.effective, "")
        if parsed.expires and parsed.expires < date.max:
            mark(tx, key, Stage.EXPIRED, parsed.expires + timedelta(days=1), "")
    store_text(tx.connection, key, parsed.sections)
    _propose(tx, key, parsed)
    return key, True


def _registered(
    connection: Connection, parsed: ParsedAct, issuer: str | None
) -> IssuedResolution | None:
    """Find the act in the register. A second file must have its title too: it may be an annex."""
    if not (parsed.number and parsed.day) or issuer is None:
        return None
    reference = Reference(parsed.number, parsed.day.year, parsed.issuer, parsed.day)
    for act in find_acts(connection, reference, issuer):
        same_title = normalize_text(act.title) == normalize_text(parsed.title)
        if act.day == parsed.day and (same_title or (act.issuer == issuer and not act.file_name)):
            return act
    return None


def _propose(tx: Change, key: str, parsed: ParsedAct) -> None:
    typed = select(*links.c["kind", "notation", "year"]).filter_by(resolution=key)
    known = {tuple(row) for row in tx.connection.execute(typed)}
    for relation in parsed.relations:
        to = cited_reference(relation.citation)
        if (relation.kind, to.notation, to.year) in known:
            continue
        id = tx.insert(
            links,
            resolution=key,
            kind=relation.kind,
            notation=to.notation,
            year=to.year,
            issuer=to.issuer,
            issued_on=to.day,
            title=to.title,
            part=relation.part,
            places=encode_places(relation.places),
            day=relation.day,
            until=relation.until,
            state=LinkState.PROPOSED,
        )
        passage = {"id": id, "text": relation.passage.replace("\0", "")}
        tx.connection.execute(link_passages.insert(), passage)
