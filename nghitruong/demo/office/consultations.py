"""Consultations on the demonstration's drafts: open, ready for its summary, and adopted."""

import secrets
import tomllib
from datetime import timedelta
from typing import Any

from sqlalchemy import Connection, select

from db.engine import write
from hub.auth.service import DAY
from hub.clock import localtime
from hub.meeting.base import SECOND
from hub.settings import Settings
from hub.web.users import Site
from nghitruong.demo.office import documents, outcomes
from nghitruong.demo.office.document_samples import samples
from nghitruong.demo.texts import read_text
from office.decisions.record.resolutions.text.extraction import extract_draft
from office.decisions.record.resolutions.text.fragments import parse_blocks
from office.kit.changes import Change, change
from office.kit.database.records import fetch_first
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.queue import queue_time
from office.kit.jobs.tables import ACTIVE, jobs
from office.kit.shortcuts import or_404
from office.public.consultations import comments, drafts, operations, queries
from office.public.consultations.outcomes import Outcomes
from office.public.consultations.rules import Verdict
from office.public.consultations.tables import comments as comment_table
from office.public.consultations.tables import consultations
from office.public.consultations.track import TRACK
from office.public.submissions import store
from office.sessions.documents.access import select_versions
from office.sessions.documents.tables import VersionDetails, renditions

PAUSE = 5 * SECOND


def add_demo_data(site: Site) -> None:
    with write(site.office) as connection:
        _soon(connection)


def _soon(connection: Connection) -> None:
    enqueue(connection, MAKE, at=queue_time(connection) + PAUSE)


def _make(job: Job) -> None:
    """Wait for the demonstration's documents, and for its published resolution."""
    kinds = documents.MAKE.name, outcomes.MAKE.name
    coming = select(jobs.c.id).where(jobs.c.kind.in_(kinds), jobs.c.state.in_(ACTIVE))
    with write(job.office) as connection:
        if connection.scalar(coming):
            _soon(connection)
            return
    written = tomllib.loads(read_text("office/consultations.toml"))
    for sample in written["consultations"]:
        with change(job.office, documents.CLERK, job.now - sample["days_ago"] * DAY) as tx:
            _consult(tx, job.settings, sample)
        if "became" in sample:
            with change(job.office, documents.CLERK, job.now) as tx:
                _confirm_pairs(tx, sample)


def _consult(tx: Change, settings: Settings, sample: dict[str, Any]) -> None:
    own = (renditions.c.name == sample["draft"]) & queries.MAY_BE_PUBLIC
    version = fetch_first(tx.connection, VersionDetails, select_versions(own))
    if not version or tx.connection.scalar(
        select(consultations.c.id).filter_by(version=version.id)
    ):
        return
    details = operations.Details(
        title=drafts.title_of(version),
        drafter=sample["drafter"],
        about=sample["about"],
        closes=localtime(tx.now).date() + timedelta(days=10),
    )
    text = next(paper.text for paper in samples() if paper.name == sample["draft"])
    id = operations.create(tx, version.id, details, extract_draft(parse_blocks(text))[1])
    operations.publish(tx, or_404(queries.get(tx.connection, id)))
    for said in sample["comments"]:
        _comment(tx, settings, id, said)


def _confirm_pairs(tx: Change, sample: dict[str, Any]) -> None:
    own = (renditions.c.name == sample["draft"]) & consultations.c.pairing.is_(None)
    for consultation in queries.consultations_where(tx.connection, own):
        if outcome := Outcomes(tx.connection, tx.now).issued(consultation):
            operations.confirm_pairs(tx, consultation.id, outcome, sample["became"])


def _comment(tx: Change, settings: Settings, consultation: int, said: dict[str, Any]) -> None:
    wording = comments.Wording(said["text"], said.get("body") or said.get("name", ""))
    if "body" in said:
        id = comments.enter(tx, consultation, said["part"], wording)
    else:
        named = {comments.NAMED: "yes"} if wording.author else {}
        content = store.Content(text=wording.text, name=wording.author, details=named)
        new = store.NewSubmission(
            track=TRACK.name, key=secrets.token_hex(16), content=content, language="vi", at=tx.now
        )
        submission = store.add(tx.connection, store.key_of(settings), new)
        comments.receive(tx, submission, consultation, said["part"])
        own = comment_table.c.submission == submission
        [row] = queries.comments_on(tx.connection, consultation, own)
        id = row.id
        if not said.get("waits"):
            comments.approve(tx, settings, row, row.part, wording)
    if "answer" in said:
        comments.answer(tx, consultation, [id], Verdict(said["verdict"]), said["answer"])


MAKE = JobKind("consultations.demo", _make, quiet=True)
