"""Describes jobs for pages and for their owners' notices."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import Any

from msgspec import Struct
from sqlalchemy import Connection, Row, bindparam, select

from db.tables import office
from hub.auth.service import MINUTE
from hub.catalogue import catalogue, fill
from hub.clock import localtime
from hub.web.requests import PageRequest
from office.kit.database.rows import primary_key_of
from office.kit.jobs.kinds import JobKind
from office.kit.jobs.tables import ACTIVE, State, StoredJob, jobs

PATH = "/office/jobs"
HELD = "files.held"  # the refusal of an upload that waits for its uploader's answer
_RECENT = (
    jobs.select()
    .where(jobs.c.owner == bindparam("owner"), jobs.c.kind.in_(bindparam("kinds", expanding=True)))
    .where(jobs.c.state.in_(ACTIVE) | (jobs.c.updated_at > bindparam("since")))
    .order_by(jobs.c.id.desc())
    .limit(3)
)


class JobSummary(Struct, frozen=True, kw_only=True):
    """Context for the macro `job` of `jobs/parts.html`."""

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
    held: bool = False


def describe(request: PageRequest, job: StoredJob | Row[*tuple[Any, ...]]) -> JobSummary:
    language = request.user.language
    outcome = job.outcome
    scheduled = job.periodic and job.state == State.WAITING and job.due_at and not job.attempts
    return JobSummary(
        id=job.id,
        title=_translate(language, job.kind, job.args),
        state="scheduled" if scheduled else job.state,
        busy=job.state in ACTIVE and not scheduled,
        percent=100 * job.done // job.total if job.total else None,
        seconds_left=job.seconds_left,
        outcome=_translate(language, outcome["key"], outcome["values"]) if outcome else "",
        link=outcome["link"] if outcome and not _is_gone(request, outcome["values"]) else "",
        is_file=bool(outcome and outcome.get("is_file")),
        at=_format_time(job.updated_at, request.now),
        due=_format_time(job.due_at, request.now),
        periodic=bool(job.periodic),
        held=bool(outcome and outcome["key"] == HELD),
    )


def _is_gone(request: PageRequest, values: Mapping[str, Any]) -> bool:
    """Return whether an outcome names a `table` and a `row` of it that has been deleted since."""
    if (table := office.tables.get(values.get("table", ""))) is None or "row" not in values:
        return False
    id = primary_key_of(table)
    return request.db.scalar(select(id).where(id == values["row"])) is None


def recent_jobs(
    connection: Connection, request: PageRequest, kinds: Iterable[JobKind], *, session: int = 0
) -> list[JobSummary]:
    chosen = {"owner": request.session.person, "kinds": [kind.name for kind in kinds]}
    query = _RECENT.where(jobs.c.args["session"].as_integer() == session) if session else _RECENT
    rows = connection.execute(query, chosen | {"since": request.now - 5 * MINUTE})
    return [describe(request, job) for job in rows]


def notify_owner(
    connection: Connection, job: StoredJob, state: State, language: str, now: int
) -> None:
    from office.kit.notices import notify  # avoids an import cycle

    assert job.owner is not None  # the caller has checked it
    key = "jobs.notice_done" if state == State.DONE else "jobs.notice_given_up"
    notify(
        connection, job.owner, key, now, link=PATH, title=_translate(language, job.kind, job.args)
    )


def in_language(values: dict[str, Any], language: str) -> dict[str, Any]:
    """Return the values, with one such as `detail:en` in place of `detail` for its language.

    A job does not know its reader, so it may store a value in each language.
    """
    end = f":{language}"
    return values | {name.removesuffix(end): values[name] for name in values if name.endswith(end)}


def _translate(language: str, key: str, values: dict[str, Any]) -> str:
    """Return the catalogue's text for a key, filled with the values.

    Missing keys and values are tolerated, because another version may have written the row.
    """
    return fill(catalogue(language).get(key, key), defaultdict(str, in_language(values, language)))


def _format_time(at: int | None, now: int) -> str:
    if not at:
        return ""
    then = localtime(at)
    return f"{then:%H:%M}" if then.date() == localtime(now).date() else f"{then:%H:%M %d/%m/%Y}"
