"""Sends an issued paper to the bodies under its "Nơi nhận", updates it, and recalls it."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING, Any

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import select

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from office.documents.pipeline.traces import NO_NAME
from office.exchange.edxml import messages
from office.exchange.edxml.messages import (
    Business,
    Document,
    DocumentReference,
    Organ,
    Purpose,
    Status,
)
from office.exchange.edxml.statuses import StatusCode
from office.exchange.erasure import hold_back
from office.exchange.organs.directory import Directory
from office.exchange.outbox import QUEUED, for_each_recipient, queue, queue_status, staff_of
from office.exchange.receipts import (
    COPIES,
    copies_of,
    fill_register,
    has_failed,
    holders_among,
    is_accepted,
    is_recallable,
)
from office.exchange.status import recipient_label
from office.exchange.tables import HELD_BACK, copies, listed, outbox
from office.kit.council.profile import current_profile
from office.kit.files.tables import attachments
from office.outgoing.errata import is_needless_erratum
from office.outgoing.operations import State
from office.outgoing.queries import IN_THE_OPEN, ON_SECRET_ITEM
from office.outgoing.recipients import Delivery, deliveries_of
from office.outgoing.tables import outgoing
from office.registers.books import count_of

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from sqlalchemy import Connection, Row

    from hub.settings import Settings
    from office.kit.changes import Change

MOST_QUEUED = 10_000


class Terms(Struct, frozen=True, kw_only=True):
    """What the clerk says of a paper when it is first sent."""

    due: date | None = None
    priority: int = 0
    answers: tuple[DocumentReference, ...] = ()
    business: Business = Business()


class Plan(Struct):
    """Whom one press would reach."""

    to: dict[str, str] = {}  # names by identifier
    lines: dict[str, list[int]] = {}  # the register's recipients that mean each body
    called: dict[str, str] = {}  # as `to`, with the ended bodies that each stands for
    by_hand: list[str] = []  # recipients that the directory does not know
    unreachable: dict[str, str] = {}  # as `to`, for bodies that are not on this exchange


def hindrance(connection: Connection, paper: Row[Any]) -> UserError | None:
    if is_needless_erratum(connection, paper.id):
        return UserError("outgoing.erratum_needless")
    unissued = None if paper.state == State.ISSUED else UserError("exchange.not_issued")
    return _secrecy(connection, paper) or unissued


def _secrecy(connection: Connection, paper: Row[Any]) -> UserError | None:
    own = outgoing.c.id == paper.id
    if paper.title == NO_NAME or count_of(connection, outgoing, own, ON_SECRET_ITEM):
        return UserError("exchange.secret")
    if not count_of(connection, outgoing, own, IN_THE_OPEN):
        return UserError("exchange.sealed")
    return None


def files_of(connection: Connection, paper: Row[Any], since: int = 0) -> dict[str, str]:
    """Return names by digest, the signed paper first."""
    own = {"table_name": outgoing.name, "row_id": str(paper.id), "removed_at": None}
    result = {paper.pdf: f"{paper.notation.replace('/', '-')}.pdf"} if paper.pdf else {}
    attached = select(attachments).filter_by(**own).where(attachments.c.added_at > since)
    for row in connection.execute(attached.order_by(attachments.c.id)):
        result.setdefault(row.file, row.name)
    return result


def reachable_organs(connection: Connection, settings: Settings) -> set[str] | None:
    """A province's server has only its councils: nobody would fetch another body's papers."""
    if settings.on_province_server and settings.exchange_folder:
        return set(connection.scalars(select(listed.c.code)))
    return None


def reached_lines(
    connection: Connection, settings: Settings, paper: Row[Any], lines: Sequence[str], now: int
) -> list[str]:
    """Return the lines of "Nơi nhận" to which a paper can be sent once it is issued."""
    if not settings.exchanges or _secrecy(connection, paper):
        return []
    directory = Directory(connection, localtime(now).date())
    own, reachable = (
        directory.codes_of(settings.exchange_organ_id),
        reachable_organs(connection, settings),
    )
    others = {line: directory.meant_by(line).keys() - own for line in lines}
    return [
        line for line, codes in others.items() if codes and (reachable is None or codes & reachable)
    ]


def send_at_issue(tx: Change, settings: Settings, paper: Row[Any]) -> None:
    if not settings.exchanges:
        raise UserError("exchange.not_set_up")
    us = Organ(settings.exchange_organ_id, current_profile().name or settings.exchange_organ_id)
    send(tx, paper, us, (), Terms(), reachable_organs(tx.connection, settings))


def plan_for(
    connection: Connection,
    paper: int,
    own_id: str,
    today: date,
    language: str = "vi",
    reachable: Collection[str] | None = None,
) -> Plan:
    directory, sent = Directory(connection, today), copies_of(connection, paper)
    lines = deliveries_of(connection, [paper])[paper]
    owed = {row.id for row in lines if row.state in (Delivery.UNSENT, Delivery.REFUSED)}
    served = [row for row in sent if not has_failed(row)]
    reached = {directory.current(row.organ) for row in served} | directory.codes_of(own_id)
    plan = Plan()
    for line in (row for row in lines if row.id in owed):
        if not (meant := directory.meant_by(line.name)):
            plan.by_hand.append(line.name)
        for code in (value for value in meant if value not in reached):
            if reachable is not None and code not in reachable:
                plan.unreachable[code] = meant[code]
                continue
            plan.to[code] = meant[code]
            plan.lines.setdefault(code, []).append(line.id)
    for code, name in plan.to.items():
        own = (row.name for row in lines if row.id in plan.lines[code])
        plan.called[code] = recipient_label(directory, code, name, own, language)
    return plan


def send(
    tx: Change,
    paper: Row[Any],
    us: Organ,
    chosen: Collection[str],
    terms: Terms,
    reachable: Collection[str] | None = None,
) -> None:
    """Queue one package, with the `chosen` files, for all who lack the paper or have refused it."""
    _require_free(tx, paper)
    plan = plan_for(tx.connection, paper.id, us.id, localtime(tx.now).date(), reachable=reachable)
    document = as_sent(tx.connection, paper.id) or _document(paper, us, terms)
    to = tuple(Organ(*entry) for entry in plan.to.items())
    document = replace(document, sender=us, to=to)
    if document.revoked and to:
        document = _revoke(tx, paper.id, document)
    package = _queue_paper(tx, paper, document, chosen)
    fresh = dict.fromkeys(("status", "reason", "updated", "update_reason"), "")
    _note_copies(tx, paper.id, plan, package=package, document=document.id, hindrance=None, **fresh)
    older = copies.c.document.in_([entry.id for entry in document.business.replaces])
    tx.connection.execute(copies.update().where(older).values(replaced_by=paper.id))


def _revoke(tx: Change, paper: int, document: Document) -> Document:
    """Note who is asked to return the earlier paper, and cite it once for each recipient."""
    (cited,) = document.revoked
    directory = Directory(tx.connection, localtime(tx.now).date())
    earlier = tx.connection.execute(COPIES.where(copies.c.document == cited.id)).all()
    reached = [row for row in earlier if directory.current(row.organ) in document.recipients]
    if not reached and not copies_of(tx.connection, paper):
        raise UserError("exchange.revokes_nobody", code=cited.code)
    for row in reached:
        if not has_failed(row) and row.recall in ("", StatusCode.RECALL_REFUSED):
            asked = copies.update().values(recall=StatusCode.RECALL_ASKED, revoked_by=paper)
            tx.connection.execute(asked.filter_by(id=row.id))
            tx.touch(outgoing, row.paper)
    answers = tuple(replace(cited, organ=organ) for organ in document.recipients)
    return replace(document, answers=answers)


def update(tx: Change, paper: Row[Any], chosen: Collection[str], terms: Terms, reason: str) -> None:
    """Send a paper as it is now, under its old identifier, to all who have it."""
    _require_free(tx, paper)
    if (sent := as_sent(tx.connection, paper.id)) is None:
        raise UserError("exchange.nobody")
    holders = holders_among(copies_of(tx.connection, paper.id))
    business = Business(purpose=Purpose.UPDATE, about=sent.id, reason=reason, content_changed=True)
    terms = replace(terms, answers=() if sent.revoked else sent.answers, business=business)
    to = tuple(Organ(holder.organ, holder.name) for holder in holders)
    _queue_paper(
        tx, paper, replace(_document(paper, sent.sender, terms), id=sent.id, to=to), chosen
    )
    theirs = copies.update().where(copies.c.id.in_([holder.id for holder in holders]))
    tx.connection.execute(theirs.values(updated=StatusCode.RECALL_ASKED, update_reason=""))


def _require_free(tx: Change, paper: Row[Any]) -> None:
    if hindered := hindrance(tx.connection, paper):
        raise hindered


def _queue_paper(tx: Change, paper: Row[Any], document: Document, chosen: Collection[str]) -> int:
    files = [
        file for file in files_of(tx.connection, paper).items() if file[0] in (*chosen, paper.pdf)
    ]
    if not document.to:
        raise UserError("exchange.nobody")
    if not files:
        raise UserError("exchange.file_needed")
    if count_of(tx.connection, outbox, QUEUED) >= MOST_QUEUED:
        raise UserError("jobs.queue_full")
    posted = replace(
        document,
        hops=(messages.Hop(document.sender.id, localtime(tx.now)),),
        business=replace(document.business, staff=staff_of(tx)),
    )
    return queue(tx, posted, code=paper.notation, paper=paper.id, files=files)


def _note_copies(tx: Change, paper: int, plan: Plan, **fresh: object) -> None:
    lines = {line for some in plan.lines.values() for line in some}
    for old in copies_of(tx.connection, paper):
        if has_failed(old) and old.organ not in plan.to and lines >= {*old.lines}:
            tx.connection.execute(copies.delete().filter_by(id=old.id))  # the directory was mended
    for code, name in plan.to.items():
        own = {"paper": paper, "organ": code}
        values = {"name": name, "lines": plan.lines[code], "heard_at": None, **fresh}
        if not tx.connection.execute(copies.update().filter_by(**own).values(values)).rowcount:
            tx.connection.execute(copies.insert().values(own | values))
    fill_register(tx, paper, lines)


def as_sent(connection: Connection, paper: int) -> Document | None:
    """Return a paper with its updates, as a body that lacks it must get it."""
    from office.exchange.edxml.reader import read

    query = select(outbox.c.envelope).filter_by(paper=paper).limit(1)
    envelopes = (
        connection.scalar(query.order_by(entry)) for entry in (outbox.c.id, outbox.c.id.desc())
    )
    match [read(envelope.encode()) for envelope in envelopes if envelope]:
        case [Document() as first, Document() as last]:
            return replace(last, answers=first.answers, business=first.business)
    return None


def _document(paper: Row[Any], us: Organ, terms: Terms) -> Document:
    number, _, notation = paper.notation.partition("/")
    business = terms.business
    if business.purpose is not Purpose.NEW and not business.reason:
        business = replace(business, reason=paper.title)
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
        business=business,
    )


def _restore_replaced(tx: Change, paper: int) -> None:
    """A replacement that nobody has accepted leaves the older paper standing."""
    if not any(map(is_accepted, copies_of(tx.connection, paper))):
        tx.connection.execute(copies.update().filter_by(replaced_by=paper).values(replaced_by=None))


def recall(tx: Change, paper: Row[Any], reason: str = "") -> None:
    """Ask for a paper back from all who may have it. Without `why`, its number was annulled."""
    tx.touch(outgoing, paper.id)
    hold_back(tx, paper.id, UserError(HELD_BACK))
    _restore_replaced(tx, paper.id)
    rows = [row for row in copies_of(tx.connection, paper.id) if row.tried and is_recallable(row)]
    if not rows:
        return
    id = rows[0].document
    own_id = id.partition(",")[0]
    sent = as_sent(tx.connection, paper.id)  # none once it is erased
    status = Status(
        sender=sent.sender if sent else Organ(own_id, current_profile().name or own_id),
        about=DocumentReference(code=paper.notation, id=id, issued=paper.day),
        code=StatusCode.RECALL_ASKED,
        at=localtime(tx.now),
        description=reason or paper.reason,
        to=tuple(Organ(row.organ, row.name) for row in rows),
    )
    for addressed in for_each_recipient(status):
        queue_status(tx, addressed, code=paper.notation)
    theirs = copies.update().where(copies.c.id.in_([row.id for row in rows]))
    tx.connection.execute(theirs.values(recall=StatusCode.RECALL_ASKED, hindrance=None))
