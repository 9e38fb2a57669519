"""The demonstration's clerk publishes its session at once, and again when its papers are ready."""

import tomllib
from pathlib import Path

from msgspec import Struct
from sqlalchemy import Connection, select

from db.engine import write
from hub.meeting.base import SECOND
from hub.web.users import Site
from nghitruong.demo.office.documents import CLERK, MAKE
from nghitruong.demo.office.transcripts import add_made_up_text
from office.decisions.record.loader import account_in
from office.decisions.record.transcripts.speeches import speeches_of
from office.kit.changes import change
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.queue import queue_time
from office.kit.jobs.tables import ACTIVE, jobs
from office.public.publishing.editions import release, versions
from office.public.publishing.sessions.choices import Choice, on_offer
from office.public.publishing.sessions.jobs import prepare_session
from office.public.publishing.sessions.public import SESSIONS

PAUSE = 3 * SECOND  # the hub and its screens start first


class PublishArgs(Struct, frozen=True):
    session: int
    again: bool


def publish_demo_session(site: Site) -> None:
    with write(site.office) as connection:
        _soon(connection, site.sessions.current() or 1, again=False)


def _soon(connection: Connection, session: int, *, again: bool) -> None:
    args = PublishArgs(session, again)
    enqueue(connection, PUBLISH, args, at=queue_time(connection) + PAUSE)


def _publish(job: Job[PublishArgs]) -> None:
    session, again = job.args.session, job.args.again
    coming = select(jobs.c.id).filter_by(kind=MAKE.name).where(jobs.c.state.in_(ACTIVE))
    with write(job.office) as connection:
        if again and list(versions(connection, SESSIONS, str(session), job.now)) != [1]:
            return  # a visitor has taken over
        if again and connection.scalar(coming):
            _soon(connection, session, again=True)
            return
        papers = frozenset(row.id for row in on_offer(connection, session))
    if not again:
        _make_up_words(job, session)
    choice = Choice(documents=papers, unchecked=True, minutes=True)
    prepared = prepare_session(job, session, choice)
    with change(job.office, CLERK, job.now) as tx:
        release(tx, prepared)
        if not again:
            _soon(tx.connection, session, again=True)


def _make_up_words(job: Job, session: int) -> None:
    account = account_in(job.settings, job.office, session)
    texts = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
    speeches = speeches_of(account)
    with write(job.office) as connection:
        for question in account.export.questions:
            turns = {*question.asked, *question.answered}
            own = (
                speeches.get(entry.id)
                for entry in account.export.speeches
                if entry.request in turns
            )
            for speech, text in zip(filter(None, own), texts.get(question.topic, ()), strict=False):
                add_made_up_text(connection, speech, text)


PUBLISH = JobKind("publishing.demo", _publish, args=PublishArgs, quiet=True)
