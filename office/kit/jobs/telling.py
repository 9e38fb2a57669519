"""A job in words: for the long-job part of a page, and for its owner's notices."""

from __future__ import annotations

from collections import defaultdict
from typing import TYPE_CHECKING, Any

from msgspec import Struct

from hub.auth.doors import MINUTE
from hub.catalogue import catalogue
from hub.clock import hall_time
from office.kit.jobs.tables import ACTIVE, State, jobs

if TYPE_CHECKING:
    from collections.abc import Iterable

    from sqlalchemy import Connection

    from hub.web.asking import Ask
    from office.kit.jobs.kinds import JobKind
    from office.kit.jobs.queue import JobRow

PATH = "/office/jobs"


class ShownJob(Struct, frozen=True, kw_only=True):
    """What the macro `job` of `jobs/parts.html` draws."""

    id: int
    title: str
    state: str  # a `State`, or "scheduled" for a periodic job that has never run
    busy: bool
    percent: int | None
    seconds_left: int | None
    outcome: str
    link: str
    is_file: bool
    at: str
    due: str
    periodic: bool


def describe(ask: Ask, job: JobRow) -> ShownJob:
    language, outcome = ask.here.language, job.outcome
    scheduled = job.periodic and job.state == State.WAITING and job.due_at and not job.attempts
    return ShownJob(
        id=job.id,
        title=_words(language, job.kind, job.args),
        state="scheduled" if scheduled else job.state,
        busy=job.state in ACTIVE and not scheduled,
        percent=100 * job.done // job.total if job.total else None,
        seconds_left=job.seconds_left,
        outcome=_words(language, outcome["key"], outcome["values"]) if outcome else "",
        link=outcome["link"] if outcome else "",
        is_file=bool(outcome and outcome.get("is_file")),
        at=_time(job.updated_at, ask.now),
        due=_time(job.due_at, ask.now),
        periodic=bool(job.periodic),
    )


def recent_jobs(connection: Connection, ask: Ask, kinds: Iterable[JobKind]) -> list[ShownJob]:
    """Return the visitor's jobs of some kinds that are under way or have just ended."""
    own = jobs.select().filter_by(owner=ask.session.person).order_by(jobs.c.id.desc()).limit(3)
    recent = jobs.c.state.in_(ACTIVE) | (jobs.c.updated_at > ask.now - 5 * MINUTE)
    found = connection.execute(own.where(recent, jobs.c.kind.in_([it.name for it in kinds])))
    return [describe(ask, job) for job in found]


def tell_owner(connection: Connection, job: JobRow, state: State, language: str, now: int) -> None:
    from office.kit.notices import notify  # which has jobs of its own

    key = "jobs.notice_done" if state == State.DONE else "jobs.notice_given_up"
    notify(connection, job.owner, key, now, link=PATH, title=_words(language, job.kind, job.args))


def _words(language: str, key: str, values: dict[str, Any]) -> str:
    """A row may have been written by another version, whose words this one lacks."""
    return catalogue(language).get(key, key).format_map(defaultdict(str, values))


def _time(at: int | None, now: int) -> str:
    if not at:
        return ""
    then = hall_time(at)
    return f"{then:%H:%M}" if then.date() == hall_time(now).date() else f"{then:%H:%M %d/%m/%Y}"
