"""Texts for what the demonstration's council has adopted before it starts, in several states."""

import tomllib
from functools import partial
from typing import Any

from db.engine import write
from hub.auth.audit import ActingUser
from hub.meeting.base import SECOND
from hub.meeting.people import Role
from hub.web.users import Site
from nghitruong.demo.texts import read_text
from office.decisions.record.resolutions.store import (
    get_or_create_resolution,
    resolutions_by_item,
    store_text,
    store_typed_draft,
)
from office.decisions.record.resolutions.submission import submit_items
from office.decisions.record.resolutions.sync import account_of, follow
from office.decisions.record.resolutions.tables import relations
from office.decisions.record.resolutions.text.final_text import Edit
from office.decisions.record.resolutions.text.fragments import parse_blocks
from office.decisions.record.resolutions.voted_draft import VotedDraft
from office.kit.changes import Change, change
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import SessionArgs
from office.kit.jobs.queue import queue_time
from office.papers.outgoing.operations import State, give_back

PAUSE = 3 * SECOND  # the hub and its screens start first


def add_demo_resolutions(site: Site) -> None:
    with write(site.office) as connection:
        args = SessionArgs(site.sessions.current() or 1)
        enqueue(connection, MAKE, args, at=queue_time(connection) + PAUSE)


def _make(job: Job[SessionArgs]) -> None:
    account = account_of(job, job.args.session)
    follow(job.office, job.settings, account, job.now)
    payload = tomllib.loads(read_text("office/resolutions.toml"))
    acting_user = ActingUser(
        next(person.id for person in account.export.people if Role.SECRETARY in person.roles), ""
    )
    with change(job.office, acting_user, job.now) as tx:
        for sample in payload["resolutions"]:
            _write(tx, account.session, sample, payload["reason"])
    submitted = [entry["item"] for entry in payload["resolutions"] if entry.get("submitted")]
    submit_items(job, account, submitted, acting_user)
    with change(job.office, ActingUser(account.chair, ""), job.now) as tx:
        rows = resolutions_by_item(tx.connection, account.session)
        for sample in (entry for entry in payload["resolutions"] if "returned" in entry):
            resolution = rows[sample["item"]]
            if resolution.state == State.SIGNING and resolution.paper:
                give_back(tx, resolution.paper, sample["returned"])


def _write(tx: Change, session: int, sample: dict[str, Any], reason: str) -> None:
    row, by_hand = (
        get_or_create_resolution(tx, session, sample["item"]),
        partial(Edit, by=tx.by.actor, at=tx.now),
    )
    if row.draft:  # an earlier attempt got this far
        return
    store_typed_draft(tx.connection, row.id, sample["text"], by_hand(number=0, reason=reason))
    store_text(tx.connection, row.id, voted=VotedDraft())  # these items have no files
    if sample.get("amended"):  # the delegates had these words before the amendment was proposed
        store_text(tx.connection, row.id, issued_at=1)
    if edit := sample.get("edit"):
        lines = enumerate((getattr(entry, "text", "") for entry in parse_blocks(sample["text"])), 1)
        at, was = next(line for line in lines if edit["old"] in line[1])
        text = was.replace(edit["old"], edit["new"])
        result = by_hand(number=1, key=f"p{at}", was=was, text=text, reason=edit["why"])
        store_text(tx.connection, row.id, edits=[result])
    if relation := sample.get("relation"):
        tx.insert(relations, resolution=row.id, **relation)


MAKE = JobKind("resolutions.demo", _make, args=SessionArgs)
