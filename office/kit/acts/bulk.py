"""An act on many rows: a few are done while the page waits, more by a job.

The job takes the write lock for one portion at a time, so colleagues go on saving meanwhile, and
after a crash it goes on with the first portion that was not committed.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

import msgspec
from sqlalchemy import select

from hub.auth.audit import By
from hub.meeting.base import Refused
from office.kit.acts.once import act_key, add_portions, was_sent
from office.kit.acts.tables import portions
from office.kit.changes import Change, change
from office.kit.jobs import Job, JobKind, Outcome, enqueue
from office.kit.rights import Actor, actor_of

if TYPE_CHECKING:
    from hub.web.asking import Ask

PORTION = 100
# SQLite keeps no queue for its lock: whoever waits looks every 100 ms, and must find it free.
PAUSE_SECONDS = 0.15
Step = Callable[[Change, Actor, list[Any]], None]


@dataclass(frozen=True)
class Bulk:
    """`name` is that of its `job`; `path` is the list that tells what was done."""

    name: str
    path: str
    steps: Mapping[str, Step]

    @property
    def job(self) -> JobKind:
        return JobKind(self.name, self._run)

    def start(
        self, c: Change, ask: Ask, step: str, items: Sequence[object], size: int = PORTION
    ) -> None:
        """Have a step done for all items, which reach it through JSON, `size` at a time."""
        if not items or was_sent(c.connection, ask):
            return
        cut = [msgspec.json.encode(items[at : at + size]) for at in range(0, len(items), size)]
        add_portions(c.connection, ask, [{"pending": it.decode()} for it in cut])
        actor = msgspec.to_builtins(actor_of(ask))
        args = {"act": act_key(ask), "step": step, "actor": actor, "address": ask.here.address}
        if len(cut) == 1:
            self._do_portion(c, args, 0)
        else:
            enqueue(c.connection, self.job, args | {"portions": len(cut)}, owner=ask.by.actor)

    def _do_portion(self, c: Change, args: Mapping[str, Any], number: int) -> None:
        this = (portions.c.act == args["act"]) & (portions.c.number == number)
        if pending := c.connection.scalar(select(portions.c.pending).where(this)):
            actor = msgspec.convert(args["actor"], Actor)
            self.steps[args["step"]](c, actor, msgspec.json.decode(pending))
            done = portions.update().where(this).values(pending=None, change=c.logged_id)
            c.connection.execute(done)

    def _run(self, job: Job) -> Outcome:
        by, said = By(job.owner or "", job.args["address"]), "parts.bulk_done"
        for number in range(job.args["portions"]):
            job.progress(number, job.args["portions"])
            time.sleep(PAUSE_SECONDS if number else 0)
            try:
                with change(job.office, by, job.now) as c:
                    self._do_portion(c, job.args, number)
            except Refused:
                said = "parts.bulk_partly"
        return Outcome(said, link=f"{self.path}?done={job.args['act']}")
