"""Files an uploaded document by itself if all guesses about it are sure."""

from sqlalchemy import Connection, Engine, func, select

from db.engine import write
from hub.auth.audit import ActingUser
from hub.clock import machine_time
from hub.meeting.base import SECOND
from office.kit.changes import change
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.queue import queue_time
from office.kit.jobs.tables import State, jobs
from office.sessions.documents.intake.agenda import stored_agenda
from office.sessions.documents.intake.duplicates import find_twin
from office.sessions.documents.intake.proposals import (
    doubt_of,
    file_as_document,
    move_to_stage,
    propose,
)
from office.sessions.documents.intake.queue import (
    STAGE,
    WITH_RENDITION,
    IntakeDetails,
    find_file,
    of_session,
)
from office.sessions.documents.intake.tables import Stage, intake_files
from office.sessions.documents.operations import issue
from office.sessions.documents.pipeline.queue import AFTER_OTHERS
from office.sessions.documents.tables import renditions

AGAIN = 2 * SECOND
_READING = STAGE.in_([Stage.READING])


def queue_sorting(connection: Connection) -> None:
    enqueue(connection, SORT, at=AFTER_OTHERS)


def needs_sorting(connection: Connection) -> bool:
    """Return whether a file is being read and no sorting job is queued."""
    queued = select(jobs.c.id).filter_by(kind=SORT.name, state=State.WAITING).limit(1)
    reading = select(intake_files.c.id).select_from(WITH_RENDITION).where(_READING).limit(1)
    return bool(connection.scalar(reading)) and not connection.scalar(queued)


def queue_sorting_if_needed(connection: Connection) -> None:
    if needs_sorting(connection):
        enqueue(connection, SORT, at=queue_time(connection) + AGAIN)


def _sort_all(job: Job) -> None:
    """Sort every file whose pages are ready, and come back later for those still being read."""
    ready = _READING & (renditions.c.state == "ready")
    while True:
        job.progress(0, 0)
        with job.office.connect() as connection:
            file = find_file(connection, ready)
        if file is None:
            break
        _sort(job.office, file)
    with write(job.office) as connection:
        queue_sorting_if_needed(connection)


def _sort(office: Engine, file: IntakeDetails) -> None:
    with office.connect() as connection:
        seen = _count_sorted(connection, file.session)
        proposal = propose(connection, file, stored_agenda(connection, file.session))
        twin = None if file.document else find_twin(connection, file, proposal.heading)
    with change(office, ActingUser(file.owner, ""), machine_time()) as tx:
        if _count_sorted(tx.connection, file.session) != seen:
            return  # another worker may just have filed its twin: look again
        if doubt := doubt_of(tx.connection, file, proposal, twin):
            move_to_stage(tx.connection, file, Stage.REVIEW, doubt=doubt, twin=twin)
        else:
            version = file_as_document(tx, file, proposal.facts(file.session, proposal.item or ""))
            if version and file.send:
                issue(tx, version)


def _count_sorted(connection: Connection, session: int) -> int:
    done = intake_files.c.stage.in_([Stage.REVIEW, Stage.FILED])
    return connection.execute(select(func.count()).where(of_session(session), done)).scalar_one()


SORT = JobKind("intake.sort", _sort_all)
