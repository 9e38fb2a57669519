"""Apply an action to many rows: a single batch in the request, several in a job.

The job holds the write lock for one batch at a time, so other users can still save. After a crash
it resumes at the first uncommitted batch.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from itertools import batched
from typing import Any

import msgspec
from msgspec import Struct
from sqlalchemy import select

from hub.auth.audit import ActingUser
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.acts.idempotency import is_resubmission, record_batches, submission_key
from office.kit.acts.tables import action_batches
from office.kit.changes import Change, change
from office.kit.jobs import Job, JobKind, Outcome, enqueue
from office.kit.rights import Actor, actor_of

BATCH_SIZE = 100  # items that the request itself handles
JOB_BATCH_SIZE = 25
Step = Callable[[Change, Actor, list[Any]], None]


class BulkArgs(Struct, frozen=True):
    act: str  # the key of the form's submission
    step: str
    actor: Actor
    address: str
    portions: int


@dataclass(frozen=True)
class Bulk:
    """A set of bulk actions. `name` names their job; `path` is the list that shows the result."""

    name: str
    path: str
    steps: Mapping[str, Step]

    @property
    def job(self) -> JobKind[BulkArgs]:
        """The kind of job that runs the actions of several batches. It must be registered."""
        return JobKind(self.name, self._run, args=BulkArgs)

    def start(
        self,
        tx: Change,
        request: PageRequest,
        step: str,
        items: Sequence[object],
        size: int = BATCH_SIZE,
    ) -> None:
        """Run a step on all items, passed as JSON. More than `size` are left to a job."""
        if not items or is_resubmission(tx.connection, request):
            return
        if len(items) > size:
            size = min(size, JOB_BATCH_SIZE)
        batches = [msgspec.json.encode(batch) for batch in batched(items, size, strict=False)]
        record_batches(tx.connection, request, [{"pending": batch.decode()} for batch in batches])
        args = BulkArgs(
            submission_key(request), step, actor_of(request), request.user.address, len(batches)
        )
        if len(batches) == 1:
            tx.settings = request.site.auth.settings
            self._run_batch(tx, args, 0)
        else:
            enqueue(tx.connection, self.job, args, owner=request.acting_user.actor)

    def _run_batch(self, tx: Change, args: BulkArgs, number: int) -> None:
        condition = (action_batches.c.act == args.act) & (action_batches.c.number == number)
        if pending := tx.connection.scalar(select(action_batches.c.pending).where(condition)):
            self.steps[args.step](tx, args.actor, msgspec.json.decode(pending))
            statement = (
                action_batches.update().where(condition).values(pending=None, change=tx.logged_id)
            )
            tx.connection.execute(statement)

    def _run(self, job: Job[BulkArgs]) -> Outcome:
        """Run all batches, each in a change of its own. A refused one does not stop the rest."""
        acting_user = ActingUser(job.owner or "", job.args.address)
        message_key = "parts.bulk_done"
        for number in range(job.args.portions):
            job.progress(number, job.args.portions)
            try:
                with change(job.office, acting_user, job.now) as tx:
                    tx.settings = job.settings
                    self._run_batch(tx, job.args, number)
            except UserError:
                message_key = "parts.bulk_partly"
        return Outcome(message_key, link=f"{self.path}?done={job.args.act}")
