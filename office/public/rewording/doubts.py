"""Lists the texts in which a word may be the name of their protected writer.

Such a text is shown and sent like any other. If it waited, the waiting would tell the name.

An entry puts a text on the clerk's list for rewording: as a doubt, for such a word, or as a gap,
for a mask (`[…]`) whose neighbours reveal the hidden word.
"""

from collections.abc import Iterator

from sqlalchemy import Connection, select

from hub.settings import Settings
from office.casework.letters.identity import Identities
from office.casework.letters.tables import letters, steps, writers
from office.kit.fingerprints import fingerprint_of
from office.papers.outgoing.tables import outgoing
from office.public.rewording import store
from office.public.rewording.sources import Matter, letter_matter, read_text, rows_of_writer
from office.public.rewording.tables import Kind, entries
from office.text.privacy.redaction import MASK, doubtful_spans

UNREAD = select(writers.c.id).filter_by(protected=True, doubts_listed=False)


def list_doubts(connection: Connection, settings: Settings, id: int) -> None:
    """List a protected writer's texts that may hold their name, and take them out of `UNREAD`."""
    identities = Identities(connection, settings)
    writer = identities.contact(id)
    identities.note_doubts_listed(id)
    for matter, place in _places(connection, id):
        words = read_text(connection, *place)
        if matter and doubtful_spans(writer, words):
            store.add(connection, Kind.DOUBT, matter, place, fingerprint=fingerprint_of(words))


def find_outdated(connection: Connection) -> list[int]:
    """Return the entries whose text was changed, sealed or erased elsewhere."""
    protected = select(writers.c.id).where(writers.c.protected, writers.c.sealed != b"")
    lapsed = (entries.c.kind == Kind.DOUBT) & entries.c.writer.not_in(protected)
    ids = set(connection.scalars(select(entries.c.id).where(lapsed)))
    for entry in store.load(connection, store.OPEN, entries.c.kind != Kind.ISSUED):
        words = read_text(connection, entry.source, entry.row_id, entry.field)
        if entry.kind is Kind.DOUBT and fingerprint_of(words) != entry.fingerprint:
            ids.add(entry.id)
        if entry.kind is Kind.GAP and entry.field and not _has_gap(entry, words):
            ids.add(entry.id)
    return sorted(ids)


def _has_gap(entry: store.RewordingEntry, words: str) -> bool:
    """Return whether a text still has its mask, or the notice of its withheld sentence."""
    return (store.notice() if entry.withheld else MASK) in words


def _places(
    connection: Connection, id: int
) -> Iterator[tuple[Matter | None, tuple[str, int, str]]]:
    """Yield the matter and the table, row and column of each of a writer's texts and drafts."""
    for row in rows_of_writer(connection, id):
        matter = row.source.find(connection, row.owner)
        yield from ((matter, (row.source.table.name, row.id, name)) for name in row.texts)
    drafts = select(steps).join(letters).join_from(steps, outgoing).where(letters.c.writer == id)
    for step in connection.execute(drafts.where(outgoing.c.notation == "")).all():
        yield letter_matter(connection, step.letter), (outgoing.name, step.paper, "")
