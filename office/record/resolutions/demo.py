"""Texts for what the demonstration's council has adopted before it starts, in several states."""

from __future__ import annotations

import tomllib
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from db.engine import write
from hub.auth.audit import By
from hub.meeting.base import SECOND
from hub.meeting.people import Role
from office.kit.changes import Change, change
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.queue import queue_time
from office.outgoing.flow import State, give_back
from office.record.resolutions.following import account_of, follow
from office.record.resolutions.records import keep_text, keep_typed, made_row, rows_in
from office.record.resolutions.submitting import submit_items
from office.record.resolutions.tables import relations
from office.record.resolutions.text.pieces import typed
from office.record.resolutions.text.revising import Edit

if TYPE_CHECKING:
    from hub.web.visit import Site

PAUSE = 3 * SECOND  # the hub and its screens start first


def add_demo_resolutions(site: Site) -> None:
    with write(site.office) as connection:
        args = {"session": site.sessions.current() or 1}
        enqueue(connection, MAKE, args, at=queue_time(connection) + PAUSE)


def _make(job: Job) -> None:
    account = account_of(job)
    follow(job.office, job.settings, account, job.now)
    told = tomllib.loads(Path(__file__).with_suffix(".toml").read_text("utf-8"))
    by = By(next(one.id for one in account.export.people if Role.SECRETARY in one.roles), "")
    with change(job.office, by, job.now) as c:
        for sample in told["resolutions"]:
            _write(c, account.session, sample, told["reason"])
    submitted = [one["item"] for one in told["resolutions"] if one.get("submitted")]
    submit_items(job, account, submitted, by)
    with change(job.office, By(account.chair, ""), job.now) as c:
        rows = rows_in(c.connection, account.session)
        for sample in (one for one in told["resolutions"] if "returned" in one):
            if rows[sample["item"]].state == State.SIGNING:
                give_back(c, rows[sample["item"]].paper, sample["returned"])


def _write(c: Change, session: int, sample: dict[str, Any], reason: str) -> None:
    row, by_hand = made_row(c, session, sample["item"]), partial(Edit, by=c.by.actor, at=c.now)
    if row.draft:  # an earlier attempt got this far
        return
    keep_typed(c.connection, row.id, sample["text"], by_hand(number=0, reason=reason))
    if sample.get("amended"):  # the delegates had these words before the amendment was proposed
        keep_text(c.connection, row.id, issued_at=1)
    if edit := sample.get("edit"):
        lines = enumerate((getattr(one, "text", "") for one in typed(sample["text"])), 1)
        at, was = next(line for line in lines if edit["old"] in line[1])
        text = was.replace(edit["old"], edit["new"])
        made = by_hand(number=1, key=f"p{at}", was=was, text=text, reason=edit["why"])
        keep_text(c.connection, row.id, edits=[made])
    if relation := sample.get("relation"):
        c.insert(relations, resolution=row.id, **relation)


MAKE = JobKind("resolutions.demo", _make)
