"""Job kinds, outcomes and the context passed to a job's function."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any, cast

from msgspec import Struct, convert
from sqlalchemy import Connection, Engine

from hub.errors import UserError
from hub.settings import Settings
from office.kit.jobs.tables import jobs


class JobKind[Args = Any](Struct, frozen=True):
    """A kind of work; `name` is also the key of its title, which may quote the job's arguments.

    `run` may be called more than once for a job. Raising `UserError` gives up with that reason; any
    other exception is tried again later. With `every` it runs by itself, on one worker at a time.

    `args` is the frozen record that `enqueue` takes and `job.args` returns. A kind without one gets
    `None`.
    """

    name: str
    run: Callable[[Job[Args]], Outcome | None]
    every: timedelta | None = None
    deletes: bool = False  # deletes by age, so it is postponed after a clock jump
    attempts: int = 5
    timeout: timedelta = timedelta(minutes=10)  # without a call of `progress`
    quiet: bool = False  # its owner gets no notice on success
    # Called with the job's arguments, in the transaction that cancels it or gives it up.
    stopped: Callable[[Connection, Args, Outcome | None], None] | None = None
    max_retry_delay: timedelta = timedelta(hours=1)
    module: str = ""  # its runs do nothing while this module is switched off
    heavy: bool = False  # on a province's server it waits for one of the shared slots
    needs_mail: bool = False  # without a mail server, no sleeping council wakes for it
    # When a periodic job next has work that can't wait for a sleeping council's daily run.
    next_run: Callable[[Connection, Settings, int], int | None] | None = None
    args: type[Args] | None = None

    def load_args(self, stored: dict[str, Any]) -> Args:
        return convert(stored, self.args) if self.args else cast("Args", None)


class Outcome(Struct, frozen=True):
    """A job's result: a catalogue key, its values and a link."""

    key: str
    values: dict[str, str | int] = {}
    link: str = ""
    is_file: bool = False  # the link is a download


class Retry(UserError):
    """A temporary failure. Its reason is shown if the last attempt fails too."""


class Interrupted(BaseException):
    """Raised by `Job.progress` when the job was cancelled or taken over by another worker."""


class Job[Args = object](Struct, frozen=True, kw_only=True):
    """One attempt at a job, started at `now`.

    `progress(done, total)` reports progress. `done` is the progress of earlier attempts.

    A job that is only sometimes heavy calls `require_slot()` when it has found such work. On a
    province's server that ends the run, and the job starts again once it has a slot.
    """

    id: int
    args: Args
    owner: str | None
    done: int
    now: int
    office: Engine
    settings: Settings
    progress: Callable[[int, int], None]
    lease: str = ""
    mail: str = ""  # names the queued mail that it is sending, which another job may try again
    require_slot: Callable[[], None] = lambda: None
    slot_is_wanted: Callable[[], bool] = lambda: False  # by another council

    def require_lease(self, connection: Connection) -> None:
        """Abort this transaction if the job was cancelled or taken over by another worker."""
        statement = jobs.update().filter_by(id=self.id, lease=self.lease).values(lease=self.lease)
        if not connection.execute(statement).rowcount:
            raise Interrupted
