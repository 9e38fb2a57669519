"""The table of the job queue."""

from enum import StrEnum
from typing import Any

from sqlalchemy import JSON, BigInteger, Column, Index, Integer, Table, Text

from db.tables import office
from office.kit import citizen_words
from office.kit.council.workspace import COUNCIL_WORK
from office.kit.database.records import Record


class State(StrEnum):
    WAITING = "waiting"
    RUNNING = "running"
    DONE = "done"
    GIVEN_UP = "given_up"  # after its last attempt
    REFUSED = "refused"  # failed permanently, without retries
    CANCELLED = "cancelled"


ACTIVE = (State.WAITING, State.RUNNING)
STOPPED = (State.GIVEN_UP, State.CANCELLED)

jobs = Table(
    "job",
    office,
    Column("id", Integer, primary_key=True),
    Column("kind", Text, nullable=False),
    Column("args", JSON, nullable=False),
    Column("workspace", Text, nullable=False, server_default=COUNCIL_WORK),  # where it was queued
    Column("owner", Text, index=True),
    Column("periodic", Text, unique=True),  # the kind again: it has one row, used for every run
    Column("state", Text, nullable=False),
    Column("due_at", BigInteger),  # when a worker may take it: while it runs, the end of its lease
    Column("lease", Text),
    Column("attempts", Integer, nullable=False, default=0),
    Column("done", BigInteger, nullable=False, default=0),
    Column("total", BigInteger, nullable=False, default=0),
    Column("seconds_left", Integer),
    Column("outcome", JSON(none_as_null=True)),
    Column("updated_at", BigInteger),
    Index(None, "due_at"),
    sqlite_autoincrement=True,
)

heartbeat = Table(
    "worker_heartbeat",
    office,
    Column("id", Integer, primary_key=True, autoincrement=False),  # one row, for all workers
    Column("at", BigInteger, nullable=False),  # when one last took a job, or reported on it
)


class StoredJob(Record, frozen=True):
    """A job as the queue stores it. The function that runs it gets a `Job` instead."""

    stored_in = jobs

    id: int
    kind: str
    args: dict[str, Any]
    workspace: str
    owner: str | None
    periodic: str | None
    state: str
    due_at: int | None
    lease: str | None
    attempts: int
    done: int
    total: int
    seconds_left: int | None
    outcome: dict[str, Any] | None  # the fields of an `Outcome`
    updated_at: int | None


citizen_words.copied(jobs, "args", "outcome")
