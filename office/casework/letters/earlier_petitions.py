"""Closes and erases the voters' petitions that turned out to be a citizen's letter.

Such a petition is "moved" to the register of letters. Every delegate reads the petitions, so the
words of a denunciation must be erased from them. A petition may have been split into parts, or
merged into another person's petition on the same matter.
"""

from typing import Any

from msgspec import json
from sqlalchemy import Connection, Select, select

from hub.catalogue import LANGUAGES, text
from hub.settings import Settings
from office.casework.letters import scans
from office.casework.letters.tables import from_petitions
from office.casework.petitions import store
from office.casework.petitions.answering.operations import UNSENT
from office.casework.petitions.answering.tables import declined
from office.casework.petitions.likeness import lineage
from office.casework.petitions.likeness.tables import compared, vectors
from office.casework.petitions.rules import State
from office.casework.petitions.tables import answers, petitions
from office.casework.petitions.triage.tables import questions
from office.kit.changes import Change
from office.kit.database.tables import changed_rows
from office.kit.files.tables import attachments
from office.kit.notices.withdrawal import delete_notices
from office.kit.redaction import redact_rows
from office.kit.registry import erase_subjects
from office.papers.registers.secrecy import erase_entry

# The values that reset a petition to how it was before it was sent to an authority.
RECALLED: dict[str, Any] = (
    UNSENT
    | dict.fromkeys(("unit", "answered_on", "result_due", "confirmed_on"))
    | dict.fromkeys(("body", "helping", "result", "confirmation"), "")
)


def with_parents(connection: Connection, petition: int) -> set[int]:
    parent = store.load_petition(connection, petition).parent
    return {petition, *(with_parents(connection, parent) if parent else ())}


def petitions_behind(connection: Connection, letter: int) -> set[int]:
    """Return the petitions that became a letter, those merged into them, and their parents."""
    moved = connection.scalars(select(from_petitions.c.petition).filter_by(letter=letter)).all()
    merged = connection.scalars(select(petitions.c.id).where(petitions.c.merged_into.in_(moved)))
    return {id for petition in (*moved, *merged.all()) for id in with_parents(connection, petition)}


def close_as_moved(tx: Change, petition: int, letter: int | None) -> None:
    """Mark a petition as moved, erase what was derived from it, and link it to its letter."""
    erase_subjects(tx, [f"petition:{petition}"])
    store.move(tx, petition, State.MOVED)
    if letter:
        tx.insert(from_petitions, petition=petition, letter=letter)


def recall_to_letter(tx: Change, petition: int, letter: int | None) -> None:
    """Close a petition as moved, also if it was merged, split or sent on.

    `letter` is the denouncer's letter that it becomes, or None if it is only erased. Other people's
    petitions that were merged into it are separated, and stay open.
    """
    stored = store.load_petition(tx.connection, petition)
    if stored.state == State.SPLIT:
        for part in lineage.family(tx.connection, petition).parts:
            recall_to_letter(tx, part.id, letter)
        return
    head = store.load_petition(tx.connection, stored.merged_into or petition)
    if head.state == State.MOVED:
        return
    if stored.merged_into:
        lineage.unmerge(tx, petition)  # the other petition is somebody else's, and goes on
    elif not lineage.is_free(stored):
        store.amend(tx, petition, state=State.RECEIVED, **RECALLED)
    lineage.release_merged(tx, petition)
    close_as_moved(tx, petition, letter)


def has_words(connection: Connection, petition: int) -> bool:
    """Return whether the register still has the text of a petition, or of a part of it."""
    placeholders = [text(LANGUAGES[0], key) for key in ("triage.struck", "triage.erased")]
    if store.load_petition(connection, petition).text not in placeholders:
        return True
    parts = connection.scalars(select(petitions.c.id).filter_by(parent=petition)).all()
    return any(has_words(connection, part) for part in parts)


def seal_petitions(tx: Change, settings: Settings, letter: int) -> set[str]:
    """Erase the texts of the petitions behind a letter, and move their files to the letter.

    Return the erased texts, for the caller to keep encrypted. The digest that identifies an
    imported petition stays, so that importing the same file again does not bring it back.
    """
    connection, struck = tx.connection, text(LANGUAGES[0], "triage.struck")
    behind = [store.load_petition(connection, id) for id in petitions_behind(connection, letter)]
    if not behind:
        return set()
    ids = _with_rejoined_parts(connection, {petition.id for petition in behind})
    # A place that is no listed commune may be the sender's address.
    unlisted = [petition for petition in behind if not petition.commune]
    texts = {petition.text for petition in behind} | {petition.place for petition in unlisted}
    texts |= set(connection.scalars(select(answers.c.text).where(answers.c.petition.in_(ids))))
    _move_files(tx, settings, ids, letter)
    _erase_words(tx, ids, struck)
    return texts - {struck, ""}


def erase_secret_petition(tx: Change, petition: int) -> None:
    """Close a petition and its parts without making a letter of it, and erase their texts."""
    ids = _with_parts(tx.connection, petition)
    recall_to_letter(tx, petition, None)
    _erase_words(tx, _with_rejoined_parts(tx.connection, ids), text(LANGUAGES[0], "triage.erased"))


def _with_parts(connection: Connection, petition: int) -> set[int]:
    parts = connection.scalars(select(petitions.c.id).filter_by(parent=petition)).all()
    return {petition}.union(*(_with_parts(connection, part) for part in parts))


def _erase_words(tx: Change, ids: set[int], placeholder: str) -> None:
    """Erase the texts, files, notices and search data of petitions, also in the change log."""
    connection = tx.connection
    places = select(petitions.c.id, petitions.c.commune).where(petitions.c.id.in_(ids))
    unlisted = [row.id for row in connection.execute(places) if not row.commune]
    erase_subjects(tx, [f"petition:{id}" for id in ids])
    redact_rows(tx, petitions.c.id, ids, text=placeholder)
    redact_rows(tx, petitions.c.id, unlisted, place="", place_order="")
    redact_rows(tx, answers.c.petition, ids, text="", claim_reason="", verdict="")
    redact_rows(tx, declined.c.petition, ids, reason="")
    for id in {int(file.row_id) for file in connection.execute(_files_of(ids)).all()}:
        erase_entry(tx, petitions, id)
    for table in (compared, vectors, questions):
        connection.execute(table.delete().where(table.c.petition.in_(ids)))
    for id in ids:
        delete_notices(connection, f"{store.PATH}/{id}")


def _files_of(ids: set[int]) -> Select[Any]:
    query = select(attachments).filter_by(table_name=petitions.name).order_by(attachments.c.id)
    return query.where(attachments.c.row_id.in_([*map(str, ids)]))


def _move_files(tx: Change, settings: Settings, ids: set[int], letter: int) -> None:
    """Add an encrypted copy of each of the petitions' attachments to the letter's scans."""
    for file in tx.connection.execute(_files_of(ids)).all():
        if not file.removed_at:
            scans.take_over(tx, settings, letter, file.file, file.name)


def _with_rejoined_parts(connection: Connection, ids: set[int]) -> set[int]:
    """Add the ids of parts that were split off and later joined again.

    Such parts are deleted, but the change log still has their words.
    """
    logged = select(changed_rows.c.before).filter_by(table_name=petitions.name, after=None)
    deleted = [json.decode(entry) for entry in connection.scalars(logged)]
    for part in sorted(deleted, key=lambda entry: entry["id"]):
        if part["parent"] in ids:
            ids = ids | {part["id"]}
    return ids
