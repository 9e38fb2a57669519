"""Stores the text of an act as passages, and keeps their index current."""

from collections.abc import Iterator, Sequence
from itertools import groupby
from textwrap import wrap
from typing import NamedTuple

from msgspec import Struct
from sqlalchemy import Connection, Engine, select

from db.engine import write
from office.decisions.library.date_provisions import store_date_provisions
from office.decisions.library.sections import Section
from office.decisions.library.tables import (
    other_texts,
    passage_terms,
    passages,
    unclear_sentences,
    vectors,
)
from office.decisions.record.life.tables import date_provisions, entered, link_passages, links
from office.decisions.record.resolutions.tables import texts
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.search.rules import JOINT, folded_words, terms_with_pairs

PASSAGE_LENGTH = 1200  # characters; one article often holds a whole resolution
MAX_PARAGRAPH_LENGTH = 6000  # a file without line breaks is cut, so that scoring stays quick
HEADING_LENGTH = 150
BATCH_LENGTH = 80_000  # characters, which take about a fifth of a second to index


class ActArgs(Struct, frozen=True):
    act: str


class _Passage(NamedTuple):
    id: int
    heading: str  # of its article
    text: str


def store_text(connection: Connection, act: str, sections: Sequence[Section]) -> None:
    """Replace the text of an act in the register. Without a text, it is found by its title."""
    delete_text(connection, act)
    rows = [
        {"section": position, "annex": section.annex, "article": section.article, "text": text}
        for position, section in enumerate(sections or [Section("", [])])
        for text in _split_passages(section.paragraphs)
    ]
    connection.execute(passages.insert().values(act=act), rows)
    store_date_provisions(connection, act, sections)
    index_text(connection, act)


def load_text(connection: Connection, act: str) -> list[Section]:
    """Return an act's sections, or none if only its number and title are known."""
    rows = connection.execute(select(passages).filter_by(act=act).order_by(passages.c.id)).all()
    if not any(row.text for row in rows):
        return []
    return [
        Section(article, [line for row in run for line in row.text.split("\n")], annex)
        for (_, article, annex), run in groupby(
            rows, lambda row: (row.section, row.article, row.annex)
        )
    ]


def paragraphs_in(sections: Sequence[Section]) -> list[str]:
    """Return the paragraphs of all sections, without NUL characters."""
    return [line.replace("\0", "") for section in sections for line in section.paragraphs]


def load_paragraphs(connection: Connection, act: str) -> list[str]:
    return paragraphs_in(load_text(connection, act))


def erase_act(connection: Connection, act: str) -> None:
    """Delete an act's text, and the other texts that were imported under its number."""
    delete_text(connection, act)
    connection.execute(unclear_sentences.delete().filter_by(act=act))
    read = link_passages.c.id.in_(select(links.c.id).filter_by(resolution=act))
    connection.execute(link_passages.update().where(read).values(text=""))
    own = (other_texts.c.act == act) | (other_texts.c.separate == act)
    connection.execute(other_texts.delete().where(own))


def delete_text(connection: Connection, act: str) -> None:
    """Delete an act's passages with their index, and what they say about dates."""
    _delete_index(connection, act)
    connection.execute(passages.delete().filter_by(act=act))
    connection.execute(date_provisions.delete().filter_by(act=act))


def index_text(connection: Connection, act: str) -> None:
    """Index an act's passages under its present number and title, unless they already are.

    Of a long act this indexes the beginning, and queues a job for the rest.
    """
    rows = _load_passages(connection, act)
    if not rows:
        store_text(connection, act, [])
        return
    first, *rest = _batches(rows)
    name = load_title(connection, act)
    stored = connection.scalar(select(passage_terms.c.terms).filter_by(id=first[0].id))
    if stored and stored in _terms(name, first[:1]).values():
        return
    _store_terms(connection, _terms(name, first))
    own = select(passages.c.id).filter_by(act=act)
    connection.execute(vectors.delete().where(vectors.c.passage.in_(own)))
    if rest:
        enqueue(connection, INDEX_REST, ActArgs(act))


def index_rest(office: Engine, act: str) -> None:
    """Index the passages of a long act that `index_text` has left, in short transactions."""
    with office.connect() as connection:
        name, rows = load_title(connection, act), _load_passages(connection, act)
    for batch in _batches(rows)[1:]:
        terms = _terms(name, batch)
        query = select(passages.c.text).filter_by(act=act).where(passages.c.id.in_(terms))
        with write(office) as connection:
            present = connection.scalars(query.order_by(passages.c.id)).all()
            if load_title(connection, act) != name or present != [
                passage.text for passage in batch
            ]:
                return  # it is erased, or its change has queued another job
            _store_terms(connection, terms)


def _load_passages(connection: Connection, act: str) -> list[_Passage]:
    query = select(*passages.c["id", "section", "article", "text"]).filter_by(act=act)
    result = []
    headings: dict[int, str] = {}
    for id, section, article, text in connection.execute(query.order_by(passages.c.id)):
        first_line = text[:HEADING_LENGTH].partition("\n")[0] if article else ""
        result.append(_Passage(id, headings.setdefault(section, first_line), text))
    return result


def _batches(rows: Sequence[_Passage]) -> list[list[_Passage]]:
    """Split passages into what one transaction may index."""
    batches: list[list[_Passage]] = []
    length = BATCH_LENGTH
    for row in rows:
        if length >= BATCH_LENGTH:
            batches.append([])
            length = 0
        batches[-1].append(row)
        length += max(len(row.text), HEADING_LENGTH)  # each has the title's terms too
    return batches


def _terms(name: tuple[str, str], batch: Sequence[_Passage]) -> dict[int, str]:
    """Return the search terms of each passage by id. `name` is the act's number and title."""
    number, title = name
    own_number = "".join(f"{term} " for term in number_terms(number))
    return {
        row.id: terms_with_pairs(f"{number} {title} {row.heading}", row.text) + own_number
        for row in batch
    }


def _store_terms(connection: Connection, terms: dict[int, str]) -> None:
    """Replace the terms of some passages, unless they have these already."""
    which = passage_terms.c.id.in_(terms)
    stored = {row.id: row.terms for row in connection.execute(select(passage_terms).where(which))}
    if stored == terms:
        return
    if stored:
        connection.execute(passage_terms.delete().where(which))
    rows = [{"id": id, "terms": new} for id, new in terms.items()]
    connection.execute(passage_terms.insert(), rows)


def load_title(connection: Connection, act: str) -> tuple[str, str]:
    table = texts if act.isdecimal() else entered
    query = select(table.c.notation, table.c.title).filter_by(id=int(act.lstrip("n")))
    number, title = connection.execute(query).first() or ("", "")
    return number, title


def number_terms(number: str) -> list[str]:
    """Return a search term for each prefix of an act's number.

    They tell the act itself from those that only cite it.
    """
    words = folded_words(number)
    return ["№" + JOINT.join(words[: end + 1]) for end in range(len(words))]


def _delete_index(connection: Connection, act: str) -> None:
    if ids := connection.scalars(select(passages.c.id).filter_by(act=act)).all():
        connection.execute(vectors.delete().where(vectors.c.passage.in_(ids)))
        connection.execute(passage_terms.delete().where(passage_terms.c.id.in_(ids)))


def _split_passages(paragraphs: Sequence[str]) -> Iterator[str]:
    """Group paragraphs into passages of about `PASSAGE_LENGTH`, yielding at least one."""
    lines: list[str] = []
    length = 0
    for paragraph in paragraphs:
        too_long = len(paragraph) > MAX_PARAGRAPH_LENGTH
        for line in wrap(paragraph, PASSAGE_LENGTH) if too_long else [paragraph]:
            if length + len(line) > PASSAGE_LENGTH and length > PASSAGE_LENGTH / 4:
                yield "\n".join(lines)
                lines, length = [], 0
            lines.append(line.replace("\0", ""))
            length += len(line)
    yield "\n".join(lines)


def _index_later(job: Job[ActArgs]) -> None:
    index_rest(job.office, job.args.act)


INDEX_REST = JobKind("library.indexing_rest", _index_later, args=ActArgs)
