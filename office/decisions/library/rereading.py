"""Parses again, once, the acts that an earlier release stored. A clerk's decisions stay."""

import logging
from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import Connection, Row, select

from hub.auth.audit import ActingUser
from hub.meeting.base import HUB_ACTOR
from hub.vote_signal import should_wait_for_vote
from office.decisions.library.acts import entered_id
from office.decisions.library.date_provisions import store_date_provisions
from office.decisions.library.doubts import UNCLEAR, add_doubts, load_doubts, store_questions
from office.decisions.library.own_dates import store_part_dates
from office.decisions.library.proposals import add_last_days, propose_missed
from office.decisions.library.reading.acts import ParsedAct, read_act
from office.decisions.library.reading.numbering import NUMBERING_DOUBTS
from office.decisions.library.reading.origins import Origins
from office.decisions.library.sections import Section, split_sections
from office.decisions.library.tables import to_reread
from office.decisions.library.texts import load_paragraphs, load_text, store_text
from office.decisions.record.life.rules import OWN_DATES, Stage, encode_origins, entered_key
from office.decisions.record.life.tables import entered, links, stages
from office.kit.changes import Change, change, history
from office.kit.database.rows import decode
from office.kit.database.tables import changed_rows
from office.kit.jobs import Job
from office.sessions.documents.compare.clauses import Place

log = logging.getLogger(__name__)
ACTS_A_RUN = 200  # so that other jobs get their turn


class _Reading(NamedTuple):
    paragraphs: list[str]
    parsed: ParsedAct | None  # None if the reader failed
    sections: Sequence[Section] = ()
    origins: Mapping[tuple[str, str], str] = {}  # by a relation's number and places


def reread_stored(job: Job) -> None:
    """Reread some of the waiting texts, each in a short change of its own."""
    with job.office.connect() as connection:
        keys = connection.scalars(select(to_reread.c.act).limit(ACTS_A_RUN)).all()
    for done, key in enumerate(keys):
        if should_wait_for_vote(job.settings.data_dir):
            return
        job.progress(done, len(keys))
        with job.office.connect() as connection:
            reading = _read(connection, key)
        with change(job.office, ActingUser(HUB_ACTOR, ""), job.now) as tx:
            # The act may have been removed, or given another text, while it was being read.
            waited = tx.connection.execute(to_reread.delete().filter_by(act=key)).rowcount
            if waited and reading.paragraphs == load_paragraphs(tx.connection, key):
                _store(tx, key, reading)


def _read(connection: Connection, key: str) -> _Reading:
    """Parse a stored text again, without writing anything."""
    paragraphs = load_paragraphs(connection, key)
    query = select(*entered.c["file_name", "day"]).filter_by(id=entered_id(key))
    name, day = connection.execute(query).first() or ("", None)
    try:
        parsed = read_act(paragraphs, name, adopted=day)
    except Exception:  # one text must not hold up all the others
        log.exception("act %s could not be read again", key)
        return _Reading(paragraphs, None)
    origins = _find_origins(connection, key, parsed)
    return _Reading(paragraphs, parsed, split_sections(paragraphs), origins)


def _store(tx: Change, key: str, reading: _Reading) -> None:
    """Store what the new reading adds: sections, dates, relations, questions and doubts."""
    id, parsed = entered_id(key), reading.parsed
    if not reading.paragraphs:
        return
    if parsed is None:
        add_doubts(tx, key, [UNCLEAR])
        return
    if reading.sections != load_text(tx.connection, key):
        store_text(tx.connection, key, reading.sections)
    else:
        store_date_provisions(tx.connection, key, reading.sections)
    tx.touch(entered, id)  # cached pages follow
    _store_period(tx, id, parsed)
    store_part_dates(tx, key, parsed.part_dates)
    for link, number, places in _without_origins(tx.connection, key):
        if origins := reading.origins.get((number, places)):
            tx.update(links, link, origins=origins)
    propose_missed(tx, key, parsed)
    add_last_days(tx, key, parsed)
    store_questions(tx, key, parsed.questions)
    codes = [code for code in parsed.doubts if code in NUMBERING_DOUBTS]
    if _has_other_dates(tx.connection, key, parsed):
        codes.append("other_dates")
    seen = load_doubts(tx.connection, key)
    add_doubts(tx, key, [code for code in codes if code not in seen])


def _store_period(tx: Change, id: int, parsed: ParsedAct) -> None:
    """Store the end of a period that was missed, unless a clerk has entered or removed one."""
    revisions = history(tx.connection, entered, id) if parsed.period_end else []
    was_set = any(edit.after and edit.after.get("period_end") for edit in revisions)
    stored = tx.connection.scalar(select(entered.c.period_end).filter_by(id=id))
    ends = select(stages.c.id).filter_by(resolution=entered_key(id), stage=Stage.EXPIRED)
    if parsed.period_end and not (stored or was_set or tx.connection.scalar(ends)):
        tx.update(entered, id, period_end=parsed.period_end)


def _without_origins(connection: Connection, key: str) -> Sequence[Row[int, str, str]]:
    """Return the id, cited number and places of each relation that has no origins yet."""
    query = select(*links.c["id", "notation", "places"]).filter_by(resolution=key, origins="")
    return connection.execute(query.where(~links.c.kind.in_(OWN_DATES))).all()


def _find_origins(
    connection: Connection, key: str, parsed: ParsedAct
) -> dict[tuple[str, str], str]:
    """Find which of the act's provisions make each relation, since those may start later."""
    origins, found = Origins(parsed.sections), {}
    for _, number, places in _without_origins(connection, key):
        changed = [Place(*place.split("/")) for place in places.split()]
        found[number, places] = encode_origins(origins.find(number, changed))
    return found


def _has_other_dates(connection: Connection, key: str, parsed: ParsedAct) -> bool:
    """Return whether the text gives a first or last day that differs from the register's.

    A day that a clerk has typed or removed counts as right. So does a missing one, if the text
    gives the day of adoption.
    """
    last = parsed.expires
    read = {
        Stage.IN_FORCE: parsed.effective,
        Stage.EXPIRED: last + date.resolution if last and last < date.max else None,
    }
    stored = {
        row.stage: row for row in connection.execute(select(stages).filter_by(resolution=key))
    }
    for stage, day in read.items():
        row = stored.get(stage)
        if day and not row and day != parsed.day and not _was_removed(connection, key, stage):
            return True
        if day and row and row.day != day and not _is_typed(connection, key, row.id):
            return True
    return False


def _was_removed(connection: Connection, key: str, stage: Stage) -> bool:
    """Return whether an act once had this stage, and somebody deleted it."""
    deleted = select(changed_rows.c.before).filter_by(table_name=stages.name, after=None)
    rows = (decode(stages, line) for line in connection.scalars(deleted))
    return any((row["resolution"], row["stage"]) == (key, stage) for row in rows)


def _is_typed(connection: Connection, key: str, stage: int) -> bool:
    """Return whether a stage was written after the change that imported its act."""
    imported = history(connection, entered, entered_id(key))[:1]
    return [edit.change for edit in history(connection, stages, stage)] != [
        edit.change for edit in imported
    ]
