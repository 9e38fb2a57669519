"""Stores what makes an act doubtful, also when that is found after a clerk has checked it."""

from collections.abc import Iterable, Sequence

from msgspec import convert, to_builtins
from msgspec.structs import replace
from sqlalchemy import Connection, Table, select

from office.decisions.library.acts import cited_reference, entered_id, find_acts
from office.decisions.library.proposals import reopen_relations
from office.decisions.library.reading.citations import Citation
from office.decisions.library.reading.questions import Question
from office.decisions.library.tables import unclear_sentences
from office.decisions.record.life.rules import AFTER_CHECK
from office.decisions.record.life.tables import entered, links, own_readings
from office.decisions.record.resolutions.effect import Relation
from office.kit.changes import Change

MOST_SENTENCES, LONGEST_SENTENCE = 50, 1500  # that a page quotes
UNCLEAR = "force_unclear"


def store_questions(tx: Change, key: str, questions: Sequence[Question]) -> None:
    """Replace an act's stored questions, comparing cited titles with those in the library.

    A new open question makes the act doubtful, and turns the confirmed relations that it concerns
    back into proposals. If no question is open, that doubt is removed.
    """
    connection, issued_by = tx.connection, select(entered.c.issuer).filter_by(id=entered_id(key))
    issuer = "" if key.isdecimal() else connection.scalar(issued_by)

    def known_titles(citation: Citation) -> list[str]:
        return [act.title for act in find_acts(connection, cited_reference(citation), issuer)]

    known = {
        question.sentence for question in _load_all_questions(connection, key) if question.is_open
    }
    questions = [
        replace(
            question, sentence=question.sentence[:LONGEST_SENTENCE].replace("\0", "")
        ).with_titles(known_titles)
        for question in questions
    ]
    connection.execute(unclear_sentences.delete().filter_by(act=key))
    if questions:
        stored = to_builtins(questions)
        connection.execute(unclear_sentences.insert().values(act=key, sentences=stored))
    asked = [question for question in questions if question.is_open]
    if new := [question for question in asked if question.sentence not in known]:
        add_doubts(tx, key, [UNCLEAR])
        reopen_relations(tx, key, {act for question in new for act in question.acts})
    elif not asked:
        _drop_unclear_doubt(tx, key)


def compare_titles_citing(tx: Change, number: str) -> None:
    """Recompute the questions of the acts that change the act with this number.

    Its title is known now, and may explain or contradict their words.
    """
    citing = select(links.c.resolution).filter_by(notation=number)
    query = select(unclear_sentences.c.act).where(unclear_sentences.c.act.in_(citing))
    for key in tx.connection.scalars(query).all() if number else ():
        store_questions(tx, key, _load_all_questions(tx.connection, key))


def load_questions(connection: Connection, key: str) -> list[Question]:
    """Return an act's open questions about force, at most `MOST_SENTENCES`."""
    return [question for question in _load_all_questions(connection, key) if question.is_open][
        :MOST_SENTENCES
    ]


def load_unclear(connection: Connection, key: str) -> list[str]:
    return [question.sentence for question in load_questions(connection, key)]


def load_questioned(connection: Connection, relations: Iterable[Relation]) -> dict[int, list[str]]:
    """Return the leftover words of each relation whose sentence is not understood, by its id."""
    by_source: dict[str, list[Question]] = {}
    found = {}
    for relation in relations:
        if relation.source not in by_source:
            by_source[relation.source] = _load_all_questions(connection, relation.source)
        asked = [
            question for question in by_source[relation.source] if relation.label in question.acts
        ]
        if any(question.is_open for question in asked):
            found[relation.id] = list(
                dict.fromkeys(run for question in asked for run in question.leftover)
            )
    return found


def _load_all_questions(connection: Connection, key: str) -> list[Question]:
    """Return an act's stored questions, including those that need no answer now."""
    stored = connection.scalar(select(unclear_sentences.c.sentences).filter_by(act=key)) or []
    # Release 0.4.0 stored only the sentence.
    upgraded = [
        {"sentence": entry, "is_unclear": True} if isinstance(entry, str) else entry
        for entry in stored
    ]
    return convert(upgraded, list[Question])


def load_doubts(connection: Connection, key: str) -> list[str]:
    table, id = _row_of(key)
    return (connection.scalar(select(table.c.doubts).filter_by(id=id)) or "").split()


def _row_of(key: str) -> tuple[Table, int]:
    return own_readings if key.isdecimal() else entered, entered_id(key)


def _drop_unclear_doubt(tx: Change, key: str) -> None:
    if UNCLEAR in (codes := load_doubts(tx.connection, key)):
        rest = [code for code in codes if code != UNCLEAR]
        tx.update(*_row_of(key), doubts="" if rest == [AFTER_CHECK] else " ".join(rest))


def add_doubts(tx: Change, key: str, codes: Sequence[str]) -> None:
    """Add doubts. A checked act stays checked and public, but its force is to be verified."""
    checked = select(entered.c.checked).filter_by(id=entered_id(key))
    again = [AFTER_CHECK] if key.isdecimal() or tx.connection.scalar(checked) else []
    known = load_doubts(tx.connection, key)
    doubts = list(dict.fromkeys([*again, *known, *codes]))
    if codes and doubts != known:
        tx.update(*_row_of(key), doubts=" ".join(doubts))
