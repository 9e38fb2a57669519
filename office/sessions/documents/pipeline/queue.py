"""Queues the job that makes a file's rendition, or queues it again."""

from datetime import timedelta
from typing import Any

from msgspec import to_builtins
from sqlalchemy import Connection, Select, exists, func, select

from hub.auth.keys import load_key
from hub.errors import UserError
from hub.settings import Settings
from office.kit.jobs import Job, JobKind, Outcome, enqueue
from office.kit.jobs.args import RenditionArgs
from office.kit.jobs.tables import ACTIVE, jobs
from office.sessions.documents.content import Remark
from office.sessions.documents.pipeline.parts import OCR, missing_parts
from office.sessions.documents.pipeline.tables import unfinished
from office.sessions.documents.queries import find_rendition
from office.sessions.documents.tables import pages, renditions

PASSWORD_KEYS = ("pipeline.password", "pipeline.wrong_password")  # the right password mends these
# Failures that lie in the file, or that nobody can mend here: another try ends the same way.
FINAL_KEYS = frozenset(
    f"pipeline.{why}"
    for why in (
        *("empty", "web_page", "unknown_type", "damaged"),
        *("inflated", "too_big", "too_many_pages", "virus", "part_container"),
    )
)
LONGEST_PASSWORD = 255
AFTER_OTHERS = 1  # other jobs are due at 0: nobody's export waits for a hundred files


def start_rendition(connection: Connection, digest: str, name: str, owner: str | None) -> int:
    """Queue a kept file, in the caller's transaction, and return the id of its rendition."""
    new = renditions.insert().values(name=name, source=digest).returning(renditions.c.id)
    rendition: int = connection.execute(new).scalar_one()
    job = _queue(connection, rendition, owner)
    connection.execute(unfinished.insert().values(rendition=rendition, job=job))
    return rendition


def render_again(
    connection: Connection,
    settings: Settings,
    rendition: int,
    owner: str | None,
    password: str = "",
) -> None:
    """Go on with a rendition that failed, or read the scans of one made without OCR.

    Any other is left as it is, so a form sent twice does no harm.
    """
    if len(password) > LONGEST_PASSWORD:
        raise UserError("pipeline.wrong_password")
    stored = find_rendition(connection, rendition)
    unread = connection.scalar(select(pages.c.id).filter_by(rendition=rendition, text=None))
    if not (stored and stored.source):
        return
    has_unread_scans = stored.state == "ready" and unread
    if not (stored.state == "failed" or has_unread_scans):
        return
    sealed = load_key(settings.keys_dir).seal(password.encode()).hex() if password else None
    earlier = unfinished.delete().filter_by(rendition=rendition).returning(unfinished)
    work = dict(connection.execute(earlier).mappings().first() or {"rendition": rendition})
    connection.execute(jobs.delete().filter_by(id=work.get("job")))
    work |= {"job": _queue(connection, rendition, owner), "password": sealed}
    connection.execute(unfinished.insert().values(work))
    reopen(connection, rendition)


def return_held_file(connection: Connection, rendition: int) -> None:
    """Give a rendition back the file that was held for a doubtful secrecy mark, if one was."""
    work = unfinished.c.rendition == rendition
    if file := connection.scalar(select(unfinished.c.held_file).where(work)):
        connection.execute(renditions.update().filter_by(id=rendition).values(source=file))
        connection.execute(unfinished.update().where(work).values(held_file=None, released=True))


def unread_scans(connection: Connection, among: Select[Any]) -> list[int]:
    """Return those of some renditions whose scans wait for OCR, or none while OCR is missing."""
    if OCR in missing_parts():
        return []
    queued = exists().where(jobs.c.id == unfinished.c.job, jobs.c.state.in_(ACTIVE))
    left = select(renditions.c.id).join_from(unfinished, renditions)
    ready = left.where(renditions.c.state == "ready", renditions.c.id.in_(among), ~queued)
    return list(connection.scalars(ready))


def pages_read(connection: Connection, among: Select[Any]) -> dict[int, int]:
    """Count the finished pages of some renditions. Without OCR, a scan never gets a text."""
    counted = pages.c.id if OCR in missing_parts() else pages.c.text
    query = select(pages.c.rendition, func.count(counted)).where(pages.c.rendition.in_(among))
    return {row[0]: row[1] for row in connection.execute(query.group_by(pages.c.rendition))}


def reopen(connection: Connection, rendition: int) -> None:
    failed = renditions.update().filter_by(id=rendition, state="failed")
    connection.execute(failed.values(state="working", remarks=[]))


def fail(connection: Connection, rendition: int, reason: Remark) -> None:
    """Mark a rendition as failed, with the reason. Its finished pages stay for the next attempt."""
    working = renditions.update().filter_by(id=rendition, state="working")
    connection.execute(working.values(state="failed", remarks=to_builtins([reason])))
    connection.execute(unfinished.update().filter_by(rendition=rendition).values(password=None))


def _queue(connection: Connection, rendition: int, owner: str | None) -> int:
    return enqueue(connection, RENDER, RenditionArgs(rendition), owner=owner, at=AFTER_OTHERS)


def _render(job: Job[RenditionArgs]) -> None:
    from office.sessions.documents.pipeline.jobs import make  # a hub need not load it

    make(job)


def _stopped(connection: Connection, args: RenditionArgs, reason: Outcome | None) -> None:
    remark = Remark(reason.key, reason.values) if reason else Remark("pipeline.stopped")
    fail(connection, args.rendition, remark)


RENDER = JobKind(
    "pipeline.render",
    _render,
    args=RenditionArgs,
    timeout=timedelta(minutes=30),
    quiet=True,
    stopped=_stopped,
    heavy=True,
)
