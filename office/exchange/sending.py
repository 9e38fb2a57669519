"""Sends an issued paper to the bodies under its "Nơi nhận", updates it, and recalls it."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import select

from hub.catalogue import text
from hub.clock import hall_time
from hub.meeting.base import Refused
from office.documents.pipeline.traces import NO_NAME
from office.exchange.edxml import messages
from office.exchange.edxml.messages import Business, Cited, Document, Organ, Purpose, Status
from office.exchange.edxml.statuses import StatusCode
from office.exchange.erasing import hold_back
from office.exchange.following import (
    copies_of,
    fill_register,
    has_failed,
    holders_among,
    is_accepted,
    is_unknown,
)
from office.exchange.organs.directory import Directory
from office.exchange.queueing import QUEUED, queue, queue_status
from office.exchange.standing import called
from office.exchange.tables import HELD_BACK, copies, outbox
from office.kit.files.tables import attachments
from office.outgoing.flow import State
from office.outgoing.reading import IN_THE_OPEN, ON_SECRET_ITEM
from office.outgoing.sending import Delivery, deliveries_of
from office.outgoing.tables import outgoing
from office.registers.books import count_of

if TYPE_CHECKING:
    from collections.abc import Collection

    from sqlalchemy import Connection, Row

    from office.kit.changes import Change

MOST_QUEUED = 10_000


class Terms(Struct, frozen=True, kw_only=True):
    """What the clerk says of a paper when it is first sent."""

    due: date | None = None
    priority: int = 0
    answers: tuple[Cited, ...] = ()
    business: Business = Business()


class Plan(Struct):
    """Whom one press would reach."""

    to: dict[str, str] = {}  # names by identifier
    lines: dict[str, list[int]] = {}  # the register's recipients that mean each body
    called: dict[str, str] = {}  # as `to`, with the ended bodies that each stands for
    by_hand: list[str] = []  # recipients that the directory does not know


def hindrance(connection: Connection, paper: Row[Any]) -> Refused | None:
    own = outgoing.c.id == paper.id
    if paper.title == NO_NAME or count_of(connection, outgoing, own, ON_SECRET_ITEM):
        return Refused("exchange.secret")
    if not count_of(connection, outgoing, own, IN_THE_OPEN):
        return Refused("exchange.sealed")
    return None if paper.state == State.ISSUED else Refused("exchange.not_issued")


def files_of(connection: Connection, paper: Row[Any], since: int = 0) -> dict[str, str]:
    """Return names by digest, the signed paper first."""
    own = {"table_name": outgoing.name, "row_id": str(paper.id), "removed_at": None}
    found = {paper.pdf: f"{paper.notation.replace('/', '-')}.pdf"} if paper.pdf else {}
    attached = select(attachments).filter_by(**own).where(attachments.c.added_at > since)
    for one in connection.execute(attached.order_by(attachments.c.id)):
        found.setdefault(one.file, one.name)
    return found


def plan_for(
    connection: Connection, paper: int, own_id: str, today: date, language: str = "vi"
) -> Plan:
    directory, sent = Directory(connection, today), copies_of(connection, paper)
    lines = deliveries_of(connection, [paper])[paper]
    owed = {it.id for it in lines if it.state in (Delivery.UNSENT, Delivery.REFUSED)}
    served = [it for it in sent if not has_failed(it)]
    reached = {directory.current(it.organ) for it in served} | directory.codes_of(own_id)
    plan = Plan()
    for line in (it for it in lines if it.id in owed):
        if not (meant := directory.meant_by(line.name)):
            plan.by_hand.append(line.name)
        for code in (it for it in meant if it not in reached):
            plan.to[code] = meant[code]
            plan.lines.setdefault(code, []).append(line.id)
    for code, name in plan.to.items():
        own = (it.name for it in lines if it.id in plan.lines[code])
        plan.called[code] = called(directory, code, name, own, language)
    return plan


def send(c: Change, paper: Row[Any], us: Organ, chosen: Collection[str], terms: Terms) -> None:
    """Queue one package, with the `chosen` files, for all who lack the paper or have refused it."""
    _require_free(c, paper)
    plan = plan_for(c.connection, paper.id, us.id, hall_time(c.now).date())
    document = as_sent(c.connection, paper.id) or _document(paper, us, terms)
    to = tuple(Organ(*it) for it in plan.to.items())
    package = _queue_paper(c, paper, replace(document, sender=us, to=to), chosen)
    fresh = dict.fromkeys(("status", "reason", "updated", "update_reason"), "")
    _note_copies(c, paper.id, plan, package=package, document=document.id, hindrance=None, **fresh)
    older = copies.c.document.in_([it.id for it in document.business.replaces])
    c.connection.execute(copies.update().where(older).values(replaced_by=paper.id))


def update(c: Change, paper: Row[Any], chosen: Collection[str], terms: Terms, why: str) -> None:
    """Send a paper as it is now, under its old identifier, to all who have it."""
    _require_free(c, paper)
    if (sent := as_sent(c.connection, paper.id)) is None:
        raise Refused("exchange.nobody")
    holders = holders_among(copies_of(c.connection, paper.id))
    business = Business(purpose=Purpose.UPDATE, about=sent.id, reason=why, content_changed=True)
    terms = replace(terms, answers=sent.answers, business=business)
    to = tuple(Organ(it.organ, it.name) for it in holders)
    _queue_paper(c, paper, replace(_document(paper, sent.sender, terms), id=sent.id, to=to), chosen)
    theirs = copies.update().where(copies.c.id.in_([it.id for it in holders]))
    c.connection.execute(theirs.values(updated=StatusCode.RECALL_ASKED, update_reason=""))


def _require_free(c: Change, paper: Row[Any]) -> None:
    if hindered := hindrance(c.connection, paper):
        raise hindered


def _queue_paper(c: Change, paper: Row[Any], document: Document, chosen: Collection[str]) -> int:
    files = [it for it in files_of(c.connection, paper).items() if it[0] in (*chosen, paper.pdf)]
    if not document.to:
        raise Refused("exchange.nobody")
    if not files:
        raise Refused("exchange.file_needed")
    if count_of(c.connection, outbox, QUEUED) >= MOST_QUEUED:
        raise Refused("jobs.queue_full")
    posted = replace(document, hops=(messages.Hop(document.sender.id, hall_time(c.now)),))
    return queue(c, posted, code=paper.notation, paper=paper.id, files=files)


def _note_copies(c: Change, paper: int, plan: Plan, **fresh: object) -> None:
    lines = {line for some in plan.lines.values() for line in some}
    for old in copies_of(c.connection, paper):
        if has_failed(old) and old.organ not in plan.to and lines >= {*old.lines}:
            c.connection.execute(copies.delete().filter_by(id=old.id))  # the directory was mended
    for code, name in plan.to.items():
        own = {"paper": paper, "organ": code}
        values = {"name": name, "lines": plan.lines[code], "heard_at": None, **fresh}
        if not c.connection.execute(copies.update().filter_by(**own).values(values)).rowcount:
            c.connection.execute(copies.insert().values(own | values))
    fill_register(c, paper, lines)


def as_sent(connection: Connection, paper: int) -> Document | None:
    """Return a paper with its updates, as a body that lacks it must get it."""
    from office.exchange.edxml.reading import read

    own = select(outbox.c.envelope).filter_by(paper=paper).limit(1)
    envelopes = (connection.scalar(own.order_by(it)) for it in (outbox.c.id, outbox.c.id.desc()))
    match [read(it.encode()) for it in envelopes if it]:
        case [Document() as first, Document() as last]:
            return replace(last, business=first.business)
    return None


def _document(paper: Row[Any], us: Organ, terms: Terms) -> Document:
    number, _, notation = paper.notation.partition("/")
    return Document(
        sender=us,
        to=(),
        id=messages.document_id(us.id, paper.day, paper.notation),
        number=number,
        notation=notation,
        subject=paper.title,
        issued=paper.day,
        place=paper.place,
        type_name=text("vi", f"outgoing.type_{paper.kind}"),
        signer=messages.Signer(name=paper.signer),
        places=tuple(paper.recipients),
        due=terms.due,
        priority=terms.priority,
        answers=terms.answers,
        business=terms.business,
    )


def _restore_replaced(c: Change, paper: int) -> None:
    """A replacement that nobody has accepted leaves the older paper standing."""
    if not any(map(is_accepted, copies_of(c.connection, paper))):
        c.connection.execute(copies.update().filter_by(replaced_by=paper).values(replaced_by=None))


def recall(c: Change, paper: Row[Any], why: str = "") -> None:
    """Ask for a paper back from all who may have it. Without `why`, its number was annulled."""
    hold_back(c, paper.id, Refused(HELD_BACK))
    _restore_replaced(c, paper.id)
    standing = [it for it in copies_of(c.connection, paper.id) if not it.recall]
    standing = [it for it in standing if not is_unknown(it)]
    asked = [it for it in standing if it.tried and it.status != StatusCode.REFUSED]
    if not asked:
        return
    id = asked[0].document
    own_id = id.partition(",")[0]
    sent = as_sent(c.connection, paper.id)  # none once it is erased
    status = Status(
        sender=sent.sender if sent else Organ(own_id, own_id),
        about=Cited(organ=own_id, code=paper.notation, id=id, issued=paper.day),
        code=StatusCode.RECALL_ASKED,
        at=hall_time(c.now),
        description=why or paper.reason,
        to=tuple(Organ(it.organ, it.name) for it in asked),
    )
    queue_status(c, status, code=paper.notation)
    theirs = copies.update().where(copies.c.id.in_([it.id for it in asked]))
    c.connection.execute(theirs.values(recall=StatusCode.RECALL_ASKED))
