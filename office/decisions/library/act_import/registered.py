"""Reads the resolutions that the outgoing register issues outside a session.

Most are the Standing Committee's. One enters the library only if it changes another act, ends or
raises a question: the others are internal business, which not every delegate may read.
"""

from collections.abc import Collection
from datetime import timedelta
from tempfile import TemporaryFile

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Connection, Select, Text, cast, func, select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR
from office.decisions.library import review
from office.decisions.library.act_import.rules import SERVER_ERRORS
from office.decisions.library.acts import entered_id
from office.decisions.library.adding import Outcome, add_act
from office.decisions.library.reading.acts import ParsedAct, read_issued
from office.decisions.library.rereading import ACTS_A_RUN
from office.decisions.library.sections import split_sections
from office.decisions.record.life.rules import BASED_ON
from office.decisions.record.life.tables import entered, registered_acts
from office.kit.changes import Change, change
from office.kit.council.profile import COUNCIL
from office.kit.council.store import read_profile
from office.kit.database.records import fetch_first
from office.kit.files.content import storage_key
from office.kit.files.store import open_store, store_errors
from office.kit.files.tables import attachments, files
from office.kit.jobs import Job, JobKind, Retry, enqueue
from office.kit.redaction import redact_rows
from office.kit.text import capfirst
from office.papers.outgoing.operations import State
from office.papers.outgoing.series import NORMATIVE, RESOLUTION, series_of
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.paperwork.tables import withheld
from office.sessions.documents.pipeline.traces import NO_NAME

STANDING_COMMITTEE = series_of("standing", RESOLUTION)
SERIES = RESOLUTION, NORMATIVE, STANDING_COMMITTEE
_ATTACHED = (
    select(attachments.c.file)
    .join_from(attachments, files)
    .where(attachments.c.table_name == outgoing.name, files.c.type.in_(("docx", "pdf")))
    .where(attachments.c.row_id == cast(outgoing.c.id, Text))
    .order_by(attachments.c.id)
    .limit(1)
)
_FILE = func.coalesce(outgoing.c.docx, outgoing.c.pdf, _ATTACHED.scalar_subquery())
_READABLE = (
    outgoing.c.series.in_(SERIES)
    & (outgoing.c.state == State.ISSUED)
    & ~outgoing.c.subject.startswith("resolution:")
    & outgoing.c.id.not_in(select(withheld.c.paper))
    & _FILE.is_not(None)
)
_UNREAD = select(outgoing.c.id).where(
    _READABLE, outgoing.c.id.not_in(select(registered_acts.c.paper))
)


class PaperArgs(Struct, frozen=True):
    paper: int


def queue_on_issue(tx: Change, paper: OutgoingPaper) -> None:
    """Queue the reading of a paper that has just been issued, if it is such a resolution."""
    if paper.series in SERIES:
        _queue(tx.connection, _UNREAD.where(outgoing.c.id == paper.id))


def _watch(job: Job) -> None:
    """Queue the resolutions that an earlier release issued, or whose file came after the number."""
    with job.office.connect() as connection:
        if not connection.scalar(_UNREAD.limit(1)):
            return
    with write(job.office) as connection:
        _queue(connection, _UNREAD.limit(ACTS_A_RUN))


def _queue(connection: Connection, papers: Select[int]) -> None:
    for paper in connection.scalars(papers).all():
        connection.execute(registered_acts.insert().values(paper=paper, act=""))
        enqueue(connection, READ, PaperArgs(paper))


def erase_acts(tx: Change, subjects: Collection[str]) -> None:
    """Erase the acts that were read from papers which have proved secret."""
    query = select(registered_acts.c.act, *outgoing.c["id", "subject"])
    query = query.where(registered_acts.c.paper == outgoing.c.id, registered_acts.c.act != "")
    ids = [
        entered_id(key)
        for key, paper, subject in tx.connection.execute(query).all()
        if subject in subjects or f"outgoing:{paper}" in subjects
    ]
    for id in redact_rows(tx, entered.c.id, ids, title=NO_NAME) if ids else ():
        review.remove_act(tx, id)


def _read(job: Job[PaperArgs]) -> None:
    """Read one resolution, and enter it in the library if it bears on force."""
    readable = select(outgoing).where(_READABLE, outgoing.c.id == job.args.paper)
    with job.office.connect() as connection:
        if not (paper := fetch_first(connection, OutgoingPaper, readable)):
            return
        digest = connection.scalars(readable.with_only_columns(_FILE)).one()
        type = connection.scalars(select(files.c.type).filter_by(digest=digest)).one()
        council = (read_profile(connection).name or COUNCIL).replace("HĐND", "Hội đồng nhân dân")
    issuer = f"Thường trực {council}" if paper.series == STANDING_COMMITTEE else council
    parsed = _parse(job, paper, issuer, digest, type)
    changes = any(relation.kind != BASED_ON for relation in parsed.relations)
    if not (changes or parsed.expires or parsed.period_end or parsed.part_dates or parsed.doubts):
        return
    with change(job.office, ActingUser(HUB_ACTOR, ""), job.now) as tx:
        job.require_lease(tx.connection)
        if not tx.connection.execute(readable).first():
            return
        key, outcome = add_act(tx, parsed, f"{paper.notation.replace('/', '-')}.{type}", None)
        if key.isdecimal():  # a session's resolution has the same number
            return
        tx.connection.execute(registered_acts.update().filter_by(paper=paper.id).values(act=key))
        if outcome == Outcome.IMPORTED and not parsed.doubts:  # the register vouches for the rest
            review.confirm_acts(tx, [entered_id(key)])


def _parse(job: Job, paper: OutgoingPaper, issuer: str, digest: str, type: str) -> ParsedAct:
    """Parse a paper's file under the register's number, day and title.

    Of a file without readable text, only the title is read.
    """
    from office.decisions.library.act_import.extraction import (  # a hub need not load it
        Extracted,
        extract,
    )

    extracted = Extracted([], scanned=False)
    with TemporaryFile(dir=job.settings.data_dir) as file:
        with store_errors():
            file.writelines(open_store(job.settings).read(storage_key(digest)))
        try:
            read = extract(job.settings, file, f"act.{type}", type, job.progress)
            extracted = extracted if read.doubtful else read  # nobody is here to be asked
        except UserError as error:
            if error.reason in (*SERVER_ERRORS, "pipeline.interrupted"):
                raise Retry(error.reason, **error.values) from error
    assert paper.day is not None, "an issued paper has its day"
    title = capfirst(paper.title.removeprefix("Nghị quyết "))
    sections = split_sections(extracted.paragraphs)
    parsed = read_issued(sections, paper.notation, paper.day, title, issuer)
    is_doubtful = extracted.scanned and (parsed.expires or parsed.period_end)
    return replace(parsed, doubts=[*parsed.doubts, "scan"]) if is_doubtful else parsed


READ = JobKind("act_import.reading_resolution", _read, args=PaperArgs, heavy=True, quiet=True)
WATCH = JobKind("act_import.watching_resolutions", _watch, every=timedelta(minutes=1))
