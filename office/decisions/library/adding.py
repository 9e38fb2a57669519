"""Adds an imported act to the register, with its text and the relations that it proposes."""

from collections.abc import Sequence
from datetime import date, timedelta
from enum import StrEnum, auto
from hashlib import sha256
from typing import NamedTuple

from sqlalchemy import ColumnElement, Connection, Table, false, select

from office.decisions.library.acts import find_acts
from office.decisions.library.doubts import compare_titles_citing, store_questions
from office.decisions.library.indexing import index_resolution
from office.decisions.library.own_dates import store_part_dates
from office.decisions.library.proposals import propose_relations
from office.decisions.library.reading.acts import ParsedAct
from office.decisions.library.reading.citations import year_of_number
from office.decisions.library.sameness import is_same_text, repeats_record
from office.decisions.library.sections import split_sections
from office.decisions.library.tables import WAITING, other_texts
from office.decisions.library.texts import load_text, paragraphs_in, store_text
from office.decisions.record.life.matching import Reference, across_merger
from office.decisions.record.life.names import issuer_key
from office.decisions.record.life.operations import mark, stored_issuer
from office.decisions.record.life.rules import Stage, entered_key
from office.decisions.record.life.tables import entered
from office.decisions.record.resolutions.effect import IssuedResolution
from office.decisions.record.resolutions.register import ActIndex
from office.kit.changes import Change
from office.kit.council.profile import COUNCIL
from office.kit.council.store import read_profile
from office.kit.tabular.words import normalize_text

MAX_NAMESAKES = 20  # acts without a number that are searched for the same text


class Outcome(StrEnum):
    IMPORTED = auto()
    DUPLICATE = auto()
    DIFFERS = auto()  # another text under a known number, which waits for a clerk


class Added(NamedTuple):
    """What became of a text. `key` is the new act, or the one that it repeats or differs from."""

    key: str
    outcome: Outcome


class TextSource(NamedTuple):
    file_name: str
    file: str | None
    text_digest: str


class ActFacts(NamedTuple):
    number: str
    issuer: str
    day: date | None
    title: str
    doubts: list[str]


def add_act(tx: Change, parsed: ParsedAct, file_name: str, digest: str | None) -> Added:
    """Store an act with its text and proposed relations, and return what became of it.

    A known text is not stored again. A new text under a known number waits as an other text, unless
    that act was typed in without a text and has the same day: then it becomes that act's text.
    """
    connection, paragraphs = tx.connection, paragraphs_in(parsed.sections)
    words = " ".join(paragraphs).split()
    identity = [parsed.issuer, parsed.number, str(parsed.day), *(words or [file_name])]
    text_digest = sha256(" ".join(identity).encode(errors="replace")).hexdigest()
    if known := find_stored(connection, digest, text_digest):
        return known
    source = TextSource(file_name, digest, text_digest)
    facts = ActFacts(parsed.number, parsed.issuer, parsed.day, parsed.title, parsed.doubts)
    acts = find_same_number(connection, facts)
    for act in acts:
        if act.kept and not load_text(connection, act.key):  # not yet indexed after an upgrade
            index_resolution(connection, act.id)
    if known := _find_repeated(connection, parsed, acts):
        return known
    if not acts:
        return Added(insert_act(tx, parsed, source), Outcome.IMPORTED)
    act = acts[0]
    if not (act.kept or act.file_name) and act.day == parsed.day:  # typed in, and without a text
        tx.update(entered, act.id, **source._asdict())
        store_reading(tx, act.key, parsed)
        return Added(act.key, Outcome.IMPORTED)
    waiting = other_texts.insert().values(act=act.key, state=WAITING, **source._asdict())
    connection.execute(waiting.values(paragraphs=paragraphs, doubts=" ".join(parsed.doubts)))
    return Added(act.key, Outcome.DIFFERS)


def find_stored(connection: Connection, file: str | None, text: str | None = None) -> Added | None:
    """Find a file or a text by its digest, among the acts and their other texts."""

    def is_in(table: Table) -> ColumnElement[bool]:
        return (table.c.file == (file or "")) | (table.c.text_digest == text if text else false())

    if id := connection.scalar(select(entered.c.id).where(is_in(entered)).limit(1)):
        return Added(entered_key(id), Outcome.DUPLICATE)
    row = connection.execute(
        select(*other_texts.c["act", "state"]).where(is_in(other_texts))
    ).first()
    return _repeat_of_other_text(row.act, row.state) if row else None


def insert_act(tx: Change, parsed: ParsedAct, source: TextSource) -> str:
    issuer = stored_issuer(tx.connection, parsed.issuer)
    facts = {
        "title": parsed.title or source.file_name,
        "notation": parsed.number,
        "day": parsed.day,
    }
    facts |= {"kind": parsed.kind, "issuer": issuer, "period_end": parsed.period_end}
    review = {"imported": True, "checked": False, "doubts": " ".join(parsed.doubts)}
    key = entered_key(tx.insert(entered, **facts, **source._asdict(), **review))
    if parsed.effective:
        mark(tx, key, Stage.IN_FORCE, parsed.effective, "")
    if parsed.expires and parsed.expires < date.max:
        mark(tx, key, Stage.EXPIRED, parsed.expires + timedelta(days=1), "")
    store_reading(tx, key, parsed)
    return key


def store_reading(tx: Change, key: str, parsed: ParsedAct) -> None:
    """Store an act's text, and the relations, dates and questions that were read from it.

    They replace those of an earlier text.
    """
    store_text(tx.connection, key, parsed.sections)
    propose_relations(tx, key, parsed)
    store_part_dates(tx, key, parsed.part_dates)
    store_questions(tx, key, parsed.questions)
    compare_titles_citing(tx, parsed.number)


def _repeat_of_other_text(key: str, state: str) -> Added:
    return Added(key, Outcome.DIFFERS if state == WAITING else Outcome.DUPLICATE)


def find_same_number(connection: Connection, facts: ActFacts) -> list[IssuedResolution]:
    """Return the acts of which this may be another text, the likeliest first."""
    if not facts.number:
        return []
    year = year_of_number(facts.number) or (facts.day.year if facts.day else 0)
    reference = Reference(facts.number, year)
    council, title = read_profile(connection).name or COUNCIL, normalize_text(facts.title)

    def has_title(act: IssuedResolution) -> bool:
        return normalize_text(act.title) == title

    # Whether `act` is the same act, and does not merely have the same number.
    def is_same(act: IssuedResolution) -> bool:
        if act.issuer is None or not facts.issuer:
            return has_title(act) or (act.day == facts.day and not act.file_name)
        if issuer_key(act.issuer or council) != issuer_key(facts.issuer):
            return has_title(act) and act in find_acts(connection, cited, facts.issuer)
        return has_title(act) or not (
            across_merger(facts.day, act.day) or _is_annex(connection, facts, act)
        )

    cited = Reference(facts.number, year, facts.issuer, facts.day)
    acts = filter(is_same, ActIndex.load(connection, [reference]).candidates(reference))
    return sorted(acts, key=lambda act: (not has_title(act), act.day != facts.day))


def _is_annex(connection: Connection, facts: ActFacts, act: IssuedResolution) -> bool:
    """Return whether exactly one of the two files has its number only from an annex.

    Such a file is not another text of the act, but a doubtful act itself.
    """
    if not act.file_name:
        return False
    doubts = connection.scalar(select(entered.c.doubts).filter_by(id=act.id)) or ""
    return ("number_from_annex" in facts.doubts) != ("number_from_annex" in doubts)


def _find_repeated(
    connection: Connection, parsed: ParsedAct, acts: Sequence[IssuedResolution]
) -> Added | None:
    """Find a stored text that differs from this one only in format or spacing."""
    for act in acts:
        has_heading = act.day == parsed.day and (
            normalize_text(act.title) == normalize_text(parsed.title)
        )
        if (
            act.kept
            and has_heading
            and repeats_record(parsed.sections, load_text(connection, act.key))
        ):
            return Added(act.key, Outcome.DUPLICATE)
    keys = [act.key for act in acts] if parsed.number else _namesakes(connection, parsed)
    for key in keys:
        if parsed.sections and is_same_text(parsed.sections, load_text(connection, key)):
            return Added(key, Outcome.DUPLICATE)
    held = select(*other_texts.c["act", "state", "paragraphs"]).where(other_texts.c.act.in_(keys))
    for key, state, paragraphs in connection.execute(held).all():
        if is_same_text(parsed.sections, split_sections(paragraphs)):
            return _repeat_of_other_text(key, state)
    return None


def _namesakes(connection: Connection, parsed: ParsedAct) -> list[str]:
    """Return the keys of the newest acts with the same title, day and issuer."""
    query = select(entered.c.id).filter_by(title=parsed.title, day=parsed.day)
    query = query.filter_by(issuer=stored_issuer(connection, parsed.issuer))
    ids = connection.scalars(query.order_by(entered.c.id.desc()).limit(MAX_NAMESAKES))
    return [entered_key(id) for id in ids]
