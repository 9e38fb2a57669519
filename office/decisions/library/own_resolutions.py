"""Reads a session's issued resolution as an imported act is read, and stores what it says.

Its relations are proposals until a clerk confirms them. They count only while its number stands.
Of a closed sitting's resolution, only the numbers of the acts that it changes are stored.
"""

import logging
import re
from collections.abc import Iterable

from msgspec import convert
from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.auth.audit import ActingUser
from hub.meeting.base import HUB_ACTOR
from hub.vote_signal import should_wait_for_vote
from office.decisions.library.acts import cited_reference
from office.decisions.library.date_provisions import store_date_provisions
from office.decisions.library.doubts import (
    UNCLEAR,
    add_doubts,
    compare_titles_citing,
    store_questions,
)
from office.decisions.library.own_dates import store_part_dates
from office.decisions.library.proposals import propose_missed, withdraw_unsaid
from office.decisions.library.reading.acts import ParsedAct, read_issued
from office.decisions.library.reading.part_dates import PartDate
from office.decisions.library.reading.relations import ProposedRelation
from office.decisions.library.rereading import ACTS_A_RUN
from office.decisions.library.sections import Section, split_sections
from office.decisions.record.life.rules import AMENDS, BASED_ON, REPEALS
from office.decisions.record.life.tables import own_readings
from office.decisions.record.resolutions.store import KEPT
from office.decisions.record.resolutions.tables import relations, resolutions, texts
from office.decisions.record.resolutions.text.fragments import Fragment
from office.kit.changes import Change, change
from office.kit.jobs import Job
from office.papers.outgoing.operations import State
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.text.official.document import Block, Official

log = logging.getLogger(__name__)
SOME_RULES = "một số quy định"
_ISSUED = (
    select(resolutions.c.id, texts.c.locked, *outgoing.c["notation", "day"])
    .select_from(KEPT)
    .where(outgoing.c.state == State.ISSUED, texts.c.locked.is_not(None))
)
_DIVISIONS_ONLY = re.compile(
    r"(?:(?:chương|mục|phần|phụ lục|số|và|của|[IVXL]+|\d+)\b[ ,;]*)*", re.IGNORECASE
)


def read_on_issue(tx: Change, paper: OutgoingPaper) -> None:
    """Read the resolution that a paper issues, in place of any earlier edition."""
    query = _ISSUED.where(resolutions.c.paper == paper.id)
    if row := tx.connection.execute(query).first():
        _store(tx, row.id, _read(tx.connection, row.id))


def read_stored(job: Job) -> None:
    """Read some of the issued resolutions that an earlier release left unread."""
    unread = _ISSUED.with_only_columns(resolutions.c.id)
    unread = unread.where(resolutions.c.id.not_in(select(own_readings.c.id)))
    with job.office.connect() as connection:
        ids = connection.scalars(unread.limit(ACTS_A_RUN)).all()
    for done, id in enumerate(ids):
        if should_wait_for_vote(job.settings.data_dir):
            return
        job.progress(done, len(ids))
        with job.office.connect() as connection:
            parsed = _read(connection, id)
        with change(job.office, ActingUser(HUB_ACTOR, ""), job.now) as tx:
            if tx.connection.scalar(unread.where(resolutions.c.id == id)):
                _store(tx, id, parsed)


def official_sections(official: Official) -> list[Section]:
    """Split an official document's body and annexes into sections."""
    parts = (official.blocks, *(annex.blocks for annex in official.annexes))
    return [
        Section(section.article, section.paragraphs, annex or section.annex)
        for annex, blocks in enumerate(parts)
        for section in split_sections(_paragraphs(blocks))
    ]


def _paragraphs(blocks: Iterable[Block]) -> list[str]:
    """Return the lines of text in a document's blocks, without empty ones."""
    return [line for block in blocks for line in Fragment("", block).text.splitlines() if line]


def _read(connection: Connection, id: int) -> ParsedAct | None:
    """Parse an issued resolution. Return None if it is no longer issued, or the reader fails."""
    row = connection.execute(_ISSUED.where(resolutions.c.id == id)).first()
    if row is None:
        return None
    official = convert(row.locked, Official)
    issuer = official.council.replace("HĐND", "Hội đồng nhân dân")
    try:
        sections = official_sections(official)
        return read_issued(sections, row.notation, row.day, official.title, issuer)
    except Exception:  # a fault over one odd text must not keep it from being issued
        log.exception("resolution %s could not be read", id)
        return None


def _store(tx: Change, id: int, parsed: ParsedAct | None) -> None:
    """Store a resolution's end, relations, dates and questions. A clerk's decisions stay."""
    key, is_private = str(id), tx.connection.scalar(select(resolutions.c.withheld).filter_by(id=id))
    told = None if is_private else parsed
    ends = {"expires": told and told.expires, "period_end": told and told.period_end}
    if tx.connection.scalar(select(own_readings.c.id).filter_by(id=id)):
        tx.update(own_readings, id, **ends)
    else:
        tx.insert(own_readings, id=id, **ends)
    if is_private:
        _record_changed_acts(tx, id, parsed.relations if parsed else ())
        return
    if parsed is None:
        add_doubts(tx, key, [UNCLEAR])
        return
    recorded = tx.connection.execute(select(relations).filter_by(resolution=id)).all()
    said = {(_effect(row.kind), row.notation, row.year) for row in recorded}
    unsaid = [_loggable(relation) for relation in parsed.relations if _name(relation) not in said]
    withdraw_unsaid(tx, key, parsed)
    propose_missed(tx, key, replace(parsed, relations=unsaid))
    store_part_dates(tx, key, [_loggable(part) for part in parsed.part_dates])
    store_date_provisions(tx.connection, key, parsed.sections)
    store_questions(tx, key, parsed.questions)
    if "relation_unclear" in parsed.doubts and not recorded:
        add_doubts(tx, key, ["relation_unclear"])
    compare_titles_citing(tx, parsed.number)


def _record_changed_acts(tx: Change, id: int, read: Iterable[ProposedRelation]) -> None:
    """Add to a resolution's own page the acts that it changes. Nobody else may review them."""
    recorded = select(*relations.c["notation", "year"]).filter_by(resolution=id)
    known = set(map(tuple, tx.connection.execute(recorded)))
    for relation in read:
        effect, notation, year = _name(relation)
        if effect != BASED_ON and notation and (notation, year) not in known:
            known.add((notation, year))
            kind = relation.kind if relation.kind in REPEALS and not relation.part else AMENDS
            tx.insert(relations, resolution=id, kind=kind, notation=notation, year=year)


def _name(relation: ProposedRelation) -> tuple[str, str, int]:
    """Return what a relation does, and the number and year of the act that it cites."""
    cited = cited_reference(relation.citation)
    return _effect(relation.kind), cited.notation, cited.year


def _effect(kind: str) -> str:
    """Return one name for replacing and annulling, since both end the other act."""
    return REPEALS[0] if kind in REPEALS else kind


def _loggable[Read: (PartDate, ProposedRelation)](read: Read) -> Read:
    """Drop the words of a part that is named by its subject.

    `part` is logged, so it must hold no words of a text that may be marked secret later.
    """
    is_safe = read.places or _DIVISIONS_ONLY.fullmatch(read.part)
    return read if is_safe else replace(read, part=SOME_RULES)
