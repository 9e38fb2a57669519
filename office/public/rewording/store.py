"""Adds and reads the entries of the list of texts that may give a name away.

An entry is settled once a clerk has reworded or accepted its text.
"""

from collections.abc import Sequence

import msgspec
from msgspec import Struct
from sqlalchemy import ColumnElement, Connection, select

from hub.catalogue import LANGUAGES, text
from hub.settings import Settings
from office.public.rewording.sources import Matter
from office.public.rewording.tables import Kind, entries
from office.public.submissions.store import Content, key_of, seal_content, unseal
from office.text.privacy.sentences import sentence_spans

PATH = "/office/rewording"
OPEN = ~entries.c.settled


class RewordingEntry(Struct, frozen=True):
    id: int
    kind: Kind
    source: str
    row_id: int
    field: str
    link: str
    code: str
    owner_workspace: str
    writer: int | None
    withheld: bytes | None
    fingerprint: str
    settled: bool


def load(connection: Connection, *where: ColumnElement[bool]) -> list[RewordingEntry]:
    rows = connection.execute(select(entries).where(*where).order_by(entries.c.id))
    return msgspec.convert([row._mapping for row in rows], list[RewordingEntry])


def add(
    connection: Connection,
    kind: Kind,
    matter: Matter,
    place: tuple[str, int, str],
    *,
    withheld: bytes | None = None,
    fingerprint: str = "",
) -> None:
    """List the text at a table, row and column, unless it is listed or was settled."""
    key: dict[str, object] = dict(zip(("source", "row_id", "field"), place, strict=True))
    key |= {"kind": kind, "fingerprint": fingerprint}
    if connection.scalar(select(entries.c.id).filter_by(**key)) is None:
        about = {"link": matter.link, "code": matter.code, "writer": matter.writer}
        about |= {"subject": matter.subject, "submission": matter.submission}
        values = {"owner_workspace": matter.workspace, "withheld": withheld, "settled": False}
        connection.execute(entries.insert().values(**key, **about, **values))


def seal_sentences(settings: Settings, sentences: Sequence[str]) -> bytes | None:
    """Seal sentences as a citizen's text is, so that an erasure can mask them."""
    content = Content(text="\n".join(sentences))
    return seal_content(key_of(settings), content) if sentences else None


def withheld_sentences(settings: Settings, entry: RewordingEntry) -> list[str]:
    return unseal(key_of(settings), entry.withheld).text.splitlines()


def notice() -> str:
    """Return what stands in the place of a withheld sentence."""
    return text(LANGUAGES[0], "rewording.notice")


def withhold(words: str, spans: Sequence[tuple[int, int]]) -> tuple[str, list[str]]:
    """Return a text without the sentences in which these spans begin, and those sentences."""
    left, taken = "", []
    for start, end in sentence_spans(words):
        sentence = words[start:end]
        if any(start <= first < end for first, _ in spans):
            taken.append(sentence.rstrip())
            sentence = notice() + sentence[len(taken[-1]) :]
        left += sentence
    return left, taken
