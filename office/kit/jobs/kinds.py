"""What a slice declares to have work done, and what its function is handed."""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta
from typing import Any

from msgspec import Struct
from sqlalchemy import Connection, Engine

from hub.meeting.base import Refused
from hub.settings import Settings
from office.kit.jobs.tables import jobs


class JobKind(Struct, frozen=True):
    """A kind of work; `name` is also the key of its title, which may quote the job's arguments.

    `run` may be called more than once for a job. Raising `Refused` gives up with that reason; any
    other exception is tried again later. With `every` it runs by itself, on one worker at a time.
    """

    name: str
    run: Callable[[Job], Outcome | None]
    every: timedelta | None = None
    deletes: bool = False  # by age, periodically: so it waits when the clock may have leapt
    attempts: int = 5
    timeout: timedelta = timedelta(minutes=10)  # without a call of `progress`
    quiet: bool = False  # its owner gets no notice when it ends well
    # Called with the job's arguments, in the transaction that cancels it or gives it up.
    stopped: Callable[[Connection, dict[str, Any], Outcome | None], None] | None = None


class Outcome(Struct, frozen=True):
    """What came of a job: a key of the catalogue, its values, and the page with the result."""

    key: str
    values: dict[str, str | int] = {}
    link: str = ""
    is_file: bool = False  # the link hands out a file instead


class Retry(Refused):
    """A failure that may pass; its reason is what people read if it never does."""


class Interrupted(BaseException):
    """Raised by `Job.progress` when the job was cancelled or is another worker's by now."""


class Job(Struct, frozen=True, kw_only=True):
    """One attempt at a job, begun at `now`.

    `progress(done, total)` says how far it is; `done` is how far earlier attempts came.
    """

    id: int
    args: dict[str, Any]
    owner: str | None
    done: int
    now: int
    office: Engine
    settings: Settings
    progress: Callable[[int, int], None]
    lease: str = ""

    def require_lease(self, connection: Connection) -> None:
        """Let this transaction commit only if the job is neither cancelled nor another's by now."""
        held = jobs.update().filter_by(id=self.id, lease=self.lease).values(lease=self.lease)
        if not connection.execute(held).rowcount:
            raise Interrupted
