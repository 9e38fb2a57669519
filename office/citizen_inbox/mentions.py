"""Masks a sender in what others wrote about their matter: on erasure, and to protect a denouncer.

Other matters are left alone. A name there may be a namesake's, and a new mask would tell their
readers who has sent something.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from msgspec import json
from msgspec.structs import replace
from sqlalchemy import Text, cast, or_, select

from hub.meeting.sitting.names import fold
from office.citizen_inbox.matters import matter_of, sender_of
from office.delegate_messages.tables import steps as message_steps
from office.exchange.passing.tables import arrivals, passes
from office.feedback import tables as feedback
from office.feedback.rules import format_code
from office.kit.database.migrate import load_metadata
from office.kit.database.tables import changed_rows
from office.kit.jobs import enqueue
from office.kit.redaction import redact_texts
from office.ledger.tables import words as voters_words
from office.letters.sealing import OVERWRITE
from office.petitions.answering.evidence import evidence_of
from office.petitions.answering.tables import declined
from office.petitions.evaluation.tables import voices
from office.petitions.likeness.tables import compared, vectors
from office.petitions.quotes import rewrite_quotes
from office.petitions.tables import answers, petitions
from office.petitions.triage.tables import questions
from office.privacy.detection import flagged_kinds
from office.privacy.readers import without_person
from office.privacy.redaction import Writer, names_of
from office.publishing.petitions.redaction import mask_published
from office.submissions import store
from office.tasks.giving.tables import drafts
from office.tasks.tables import extensions, reports, tasks
from office.voter_questions.tables import texts as question_texts

if TYPE_CHECKING:
    from collections.abc import Callable, Collection, Sequence

    from sqlalchemy import Column, Connection

    from hub.auth.keys import Key
    from hub.settings import Settings
    from office.citizen_inbox.matters import Matter
    from office.kit.changes import Change

# By what a row belongs to: the column that says so, and the columns of free text.
_LOGGED: dict[str, dict[Column[Any], tuple[str, ...]]] = {
    "petition": {
        petitions.c.id: ("text",),
        answers.c.petition: ("text", "claim_reason", "verdict", "notation"),
        declined.c.petition: ("reason",),
        voices.c.petition: ("remark",),
    },
    "case": {
        feedback.cases.c.id: ("title", "text", "remark"),
        feedback.answers.c.feedback: ("text", "team"),
        feedback.steps.c.feedback: ("text",),
    },
    "subject": {drafts.c.subject: ("piece", "quote", "title", "product")},
    "task": {
        tasks.c.id: ("title", "quote", "product", "remark"),
        reports.c.task: ("text", "verdict"),
        extensions.c.task: ("reason", "verdict"),
        voters_words.c.task: ("remark",),
    },
}
_UNLOGGED: dict[str, dict[Column[Any], tuple[str, ...]]] = {
    "petition": {
        questions.c.petition: ("question", "reply"),
        compared.c.petition: ("text",),
        vectors.c.petition: ("text",),
        passes.c.petition: ("returned",),
        arrivals.c.petition: ("returned",),
    },
    "case": {feedback.looks.c.feedback: ("reason",)},
}
_SEALED = {
    message_steps.c.message: ("words",),
    question_texts.c.id: ("wording", "reply"),
}
_QUOTED_FACTS = ("text", "title", "reason")
_ANSWERS = select(answers.c.text).union_all(select(feedback.answers.c.text))


class Mask:
    """Masks some people in a text, and remembers what it has changed."""

    def __init__(self, people: Collection[Writer]) -> None:
        self._people = people
        self.changed: dict[str, str] = {}

    def __call__(self, original: str) -> str:
        left = original
        for person in self._people:
            left = without_person(person, left)
        if left != original:
            self.changed[original] = left
        return left


def erasing_sender(tx: Change, settings: Settings, kind: str, id: int) -> list[str]:
    """Mask a sender while their contact is still known. Return the keys that say what stays."""
    connection = tx.connection
    sender, matter = sender_of(connection, settings, kind, id).own, matter_of(connection, kind, id)
    mask = Mask([sender])
    if sender != Writer():
        mask_matter(tx, settings, matter, mask)
    given = connection.execute(
        select(answers).where(answers.c.petition.in_(matter.petitions))
    ).all()
    reported = select(feedback.answers.c.text).where(feedback.answers.c.feedback.in_(matter.cases))
    left = [*(row.text for row in given), *connection.scalars(reported)]
    told = {
        "citizen_inbox.masked_mentions": mask.changed,
        "citizen_inbox.kept_papers": mask.changed or evidence_of(connection, [r.id for r in given]),
        "citizen_inbox.kept_unmatched": flagged_kinds(left),
        "citizen_inbox.kept_elsewhere": _is_in_an_answer(connection, sender),
    }
    return [key for key, applies in told.items() if applies]


def mask_matter(tx: Change, settings: Settings, matter: Matter, mask: Mask) -> None:
    """Pass a matter's texts through a mask, with their history, notices and published copies."""
    connection = tx.connection
    subjects = {f"petition:{id}" for id in matter.petitions} | {f"case:{id}" for id in matter.cases}
    given = set(connection.scalars(select(tasks.c.id).where(tasks.c.subject.in_(subjects))))
    ids: dict[str, Collection[object]] = {"subject": subjects, "task": given}
    ids |= {"petition": matter.petitions, "case": matter.cases}
    rewrite_quotes(connection, matter.petitions, mask)  # while their old wording is still known
    for owner, columns in _LOGGED.items():
        for column, names in columns.items():
            for id in _rows_ever(connection, column, ids[owner]):
                redact_texts(tx, column.table, id, names, mask)
    for owner, columns in _UNLOGGED.items():
        for column, names in columns.items():
            _rewrite(connection, column, ids[owner], names, mask)
    seal = store.key_of(settings)
    for column, names in _SEALED.items():
        _rewrite(connection, column, matter.submissions, names, lambda it: _sealed(seal, it, mask))
    codes = connection.scalars(select(petitions.c.code).where(petitions.c.id.in_(matter.petitions)))
    for code in (quoted := list(codes)):
        mask_published(tx, code, mask, dict(mask.changed))
    quoted += connection.scalars(select(tasks.c.code).where(tasks.c.id.in_(given)))
    reported = select(feedback.cases.c.code).where(feedback.cases.c.id.in_(matter.cases))
    _mask_notices(connection, [*quoted, *map(format_code, connection.scalars(reported))], mask)
    if mask.changed:
        enqueue(connection, OVERWRITE)


def _rows_ever(connection: Connection, column: Column[Any], ids: Collection[object]) -> list[int]:
    """Return the ids of the matching rows, deleted ones too.

    An undo deletes a row, but the change log keeps its words.
    """
    if not ids:
        return []
    found = set(connection.scalars(select(column.table.c.id).where(column.in_(ids))))
    deleted = select(changed_rows.c.before).filter_by(table_name=column.table.name, after=None)
    rows = map(json.decode, connection.scalars(deleted))
    return sorted(found | {row["id"] for row in rows if row.get(column.name) in ids})


def _rewrite(
    connection: Connection,
    column: Column[Any],
    ids: Collection[object],
    names: Sequence[str],
    rewrite: Callable[[Any], object],
) -> None:
    table = column.table
    (key,) = table.primary_key
    for row in connection.execute(select(table).where(column.in_(ids))).mappings().all():
        values = {name: rewrite(row[name]) for name in names if row[name]}
        if any(value != row[name] for name, value in values.items()):
            connection.execute(table.update().where(key == row[key]).values(values))


def _sealed(seal: Key, sealed: bytes, mask: Mask) -> bytes:
    if not seal.can_unseal(sealed):
        return sealed
    content = store.unseal(seal, sealed)
    masked = replace(content, text=mask(content.text))
    return sealed if masked == content else seal.seal(json.encode(masked))


def _mask_notices(connection: Connection, codes: Collection[str], mask: Mask) -> None:
    """Mask the texts in notices and queued mails about these codes.

    Notices and queued mails quote a text beside the code of what they are about.
    """

    def masked(facts: dict[str, Any]) -> dict[str, Any]:
        return facts | {name: mask(str(facts[name])) for name in _QUOTED_FACTS if name in facts}

    for table in load_metadata().tables.values() if codes else ():
        if {"id", "key", "facts"} <= set(table.c.keys()):
            about = or_(*(cast(table.c.facts, Text).contains(f'"{code}"') for code in codes))
            ids = connection.scalars(select(table.c.id).where(about)).all()
            _rewrite(connection, table.c.id, ids, ("facts",), masked)


def _is_in_an_answer(connection: Connection, sender: Writer) -> bool:
    """Return whether any answer names the sender.

    Only a whole name counts: two syllables may be an ordinary word.
    """
    names = [fold(name) for name in names_of(sender) if name.count(" ") > 1]
    texts = map(fold, connection.scalars(_ANSWERS).all()) if names else ()
    return any(name in text for text in texts for name in names)
