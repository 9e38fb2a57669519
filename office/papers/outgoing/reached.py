"""Records a paper as sent to the recipients who got it by mail, in an account or in a dossier."""

import re
from collections.abc import Collection

from msgspec import Struct
from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.clock import localtime
from office.kit.changes import Change, change
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.notices.readers import able_to_sign_in
from office.papers.outgoing.operations import State
from office.papers.outgoing.queries import not_withheld
from office.papers.outgoing.recipients import Delivery, comparable
from office.papers.outgoing.tables import deliveries, outgoing
from office.sessions.documents.pipeline.erasure import HUB
from office.sessions.documents.tables import documents

DELEGATES = tuple(f"Đại biểu HĐND {level}" for level in ("", "tỉnh", "thành phố", "xã", "phường"))
_HEAD = re.compile(r"^(?:cac|giam doc|chu tich|bo truong|truong|chanh) ")
_OWN_COMMITTEE = re.compile(r"(ubnd) (tinh|thanh pho)\b")


class ShownArgs(Struct, frozen=True):
    """A paper, the names of a body, and that body's people who find it in their accounts."""

    paper: int
    names: tuple[str, ...]
    people: tuple[str, ...]
    by_pin: tuple[str, ...]  # those of them to whom a PIN opens the paper too


def names_body(recipient: str, body: str) -> bool:
    """Return whether a line of "Nơi nhận" means just this body, or its head."""
    line, name = (_HEAD.sub("", comparable(words)) for words in (recipient, body))
    short = _OWN_COMMITTEE.match(name)  # "UBND tỉnh" for "UBND tỉnh Hương Giang"
    return line == name or (short is not None and line in (short[0], short[1]))


def unsent_copies(connection: Connection, paper: int, names: Collection[str]) -> list[int]:
    issued = select(outgoing.c.id).filter_by(id=paper, state=State.ISSUED)
    readable = issued.where(outgoing.c.pdf.is_not(None), *not_withheld())
    query = select(deliveries.c.id, deliveries.c.name).filter_by(state=Delivery.UNSENT)
    rows = connection.execute(query.where(deliveries.c.outgoing.in_(readable)))
    return [id for id, line in rows if any(names_body(line, name) for name in names)]


def note_mailed(job: Job, paper: int, names: Collection[str]) -> None:
    """Record that the mail server took a link to the paper for a body with one of these names."""
    _note_in_job(job, paper, names, "outgoing.sent_by_mail")


def note_shown(
    connection: Connection,
    paper: int,
    names: Collection[str],
    people: Collection[str],
    by_pin: Collection[str] = (),
) -> None:
    """Record that a body's people find the paper in their accounts, if one of them can sign in."""
    if people and unsent_copies(connection, paper, names):
        args = ShownArgs(paper, tuple(names), tuple(people), tuple(by_pin))
        enqueue(connection, NOTE_SHOWN, args)


def note_filed(tx: Change, paper: int, document: int) -> None:
    """Record that the delegates have the paper, if its document in a session is for all of them."""
    if tx.connection.scalar(select(documents.c.to_all).filter_by(id=document)):
        note_sent(tx, unsent_copies(tx.connection, paper, DELEGATES), "outgoing.sent_to_dossier")


def _note_shown(job: Job[ShownArgs]) -> None:
    """Record the body's copies as sent, if one of its people can sign in."""
    if able_to_sign_in(job.settings, job.args.people, job.args.by_pin):
        _note_in_job(job, job.args.paper, job.args.names, "outgoing.sent_to_account")


def _note_in_job(job: Job, paper: int, names: Collection[str], how: str) -> None:
    with change(job.office, HUB, job.now) as tx:
        note_sent(tx, unsent_copies(tx.connection, paper, names), how)


def note_sent(tx: Change, copies: Collection[int], how: str) -> None:
    """Record these copies as sent today. `how` is the catalogue key of the remark."""
    today = localtime(tx.now).date()
    for copy in copies:
        tx.update(deliveries, copy, state=Delivery.SENT, sent_on=today, remark=text("vi", how))


NOTE_SHOWN = JobKind("outgoing.noting_shown", _note_shown, args=ShownArgs, quiet=True)
