"""Withdraw, restrict and black out the papers again, as a newer office has."""

from collections import defaultdict
from collections.abc import Iterator
from typing import Any

from msgspec import convert
from sqlalchemy import Connection, Row, select

from hub.auth.restores import Finding, Later
from office.administration.admin.backups.repeating.offices import Offices
from office.sessions.documents.access import SHELF, is_withdrawn_document, withdrawal_reason
from office.sessions.documents.dossiers.paths import item_path
from office.sessions.documents.operations import address, move
from office.sessions.documents.redaction.bars import Bar
from office.sessions.documents.redaction.copies import set_bars
from office.sessions.documents.redaction.tables import public_copies
from office.sessions.documents.rules import Offline, State
from office.sessions.documents.tables import documents, recipients, renditions, versions

_IDENTITY = versions.c["id", "document", "author", "added_at"]
_STRICTNESS = {rule.value: at for at, rule in enumerate(Offline)}


def paper_titles(connection: Connection) -> dict[str, str]:
    return {_subject(row): row.title for row in connection.execute(select(documents))}


def _subject(document: Row[Any]) -> str:
    """Return a document's page and id. A title may have to be erased, and the log cannot be."""
    return f"{item_path(document.session, document.item)} #{document.id}"


def _subjects(offices: Offices) -> dict[int, str]:
    return {row.id: _subject(row) for row in offices.ours(*documents.c["id", "session", "item"])}


def repeat_withdrawals(offices: Offices) -> Iterator[Finding]:
    """Withdraw the versions that were withdrawn, by themselves or with their draft."""
    is_withdrawn = versions.c.state == State.WITHDRAWN
    with_business = (versions.c.state == State.ISSUED) & is_withdrawn_document()
    # A draft can be taken up again, so only the office's own future tells about it.
    gone = is_withdrawn | with_business if offices.continued else is_withdrawn
    if not offices.theirs(versions.c.id):  # it may lack the tables
        return
    query = select(*_IDENTITY, versions.c.issued_at, withdrawal_reason().label("reason"))
    theirs = {row[:4]: row for row in offices.newer.execute(query.select_from(SHELF).where(gone))}
    standing = select(*_IDENTITY, versions.c.state).select_from(SHELF)
    with offices.staged.connect() as connection:
        ours = connection.execute(standing.where(~is_withdrawn, ~is_withdrawn_document())).all()
    subjects = _subjects(offices)
    for version in sorted(row for row in ours if row[:4] in theirs):
        later = theirs[version[:4]]
        with offices.change() as tx:
            if version.state != State.ISSUED:  # or a clerk would issue it again
                tx.update(versions, version.id, state=State.ISSUED, issued_at=later.issued_at)
            move(tx, version.id, State.WITHDRAWN, later.reason or "–")
        yield Finding(Later.PAPER, subjects[version.document])


def repeat_restrictions(offices: Offices) -> Iterator[Finding]:
    """Take documents from the readers who lost them, and off the tablets that may not keep them."""
    columns = documents.c["id", "session", "item", "to_all", "offline"]
    theirs = {row.id: row for row in offices.theirs(*columns)}
    knows, knows_recipient = offices.knows(documents), offices.knows(recipients)
    our_readers: dict[int, list[Row[Any]]] = defaultdict(list)
    their_readers: dict[int, set[str]] = defaultdict(set)
    for row in offices.ours(*recipients.c):
        our_readers[row.document].append(row)
    for row in offices.theirs(*recipients.c):
        their_readers[row.document].add(row.person)
    for ours in offices.ours(*columns):
        if (later := theirs.get(ours.id)) is None or not knows(ours.id):
            continue
        named, left = our_readers[ours.id], their_readers[ours.id]
        if not ours.to_all:
            left = {
                row.person for row in named if row.person in left or not knows_recipient(row.id)
            }
        is_narrowed = not later.to_all and (ours.to_all or len(left) < len(named))
        offline = max(ours.offline, later.offline, key=_STRICTNESS.__getitem__)
        if not is_narrowed and offline == ours.offline:
            continue
        with offices.change() as tx:
            tx.update(documents, ours.id, offline=offline)
            if is_narrowed:
                address(tx, ours.id, left)
        yield Finding(Later.READERS, _subject(ours))


def repeat_bars(offices: Offices) -> Iterator[Finding]:
    """Add the bars that were set on the very same PDF. The portal waits for the new copy."""
    files, copies = renditions.c["id", "pdf"], public_copies.c["rendition", "bars"]
    their_files = {row.id: row.pdf for row in offices.theirs(*files)}
    theirs = {
        (row.rendition, their_files[row.rendition]): set(convert(row.bars, list[Bar]))
        for row in offices.theirs(*copies)
    }
    ours = {row.rendition: set(convert(row.bars, list[Bar])) for row in offices.ours(*copies)}
    subjects = _subjects(offices)
    for rendition in offices.ours(*files, where=renditions.c.pdf.is_not(None)):
        id, pdf = rendition.id, rendition.pdf
        bars, later = ours.get(id, set()), theirs.get((id, pdf), set())
        if later <= bars:
            continue
        with offices.change() as tx:
            set_bars(tx.connection, id, bars | later)
            tx.touch(public_copies, id)
        filed = offices.ours(versions.c.document, where=versions.c.rendition == id)
        for subject in [subjects[row.document] for row in filed] or [""]:
            yield Finding(Later.BARS, subject)
