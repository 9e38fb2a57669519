"""Sends an issued paper to the bodies under its "Nơi nhận", updates it, and recalls it."""

from collections.abc import Collection, Sequence
from datetime import date

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import Connection, select

from hub.catalogue import text
from hub.clock import localtime
from hub.errors import UserError
from hub.settings import Settings
from office.kit.changes import Change
from office.kit.council.profile import current_profile
from office.kit.database.records import fetch_all
from office.kit.files.tables import attachments
from office.papers.exchange.edxml import messages
from office.papers.exchange.edxml.messages import (
    Business,
    Document,
    DocumentReference,
    Organ,
    Purpose,
    Status,
)
from office.papers.exchange.edxml.statuses import StatusCode
from office.papers.exchange.erasure import hold_back
from office.papers.exchange.organs.directory import Directory
from office.papers.exchange.outbox import QUEUED, for_each_recipient, queue, queue_status, staff_of
from office.papers.exchange.receipts import (
    COPIES,
    SentCopy,
    copies_of,
    has_failed,
    holders_among,
    is_accepted,
    is_recallable,
    update_register,
)
from office.papers.exchange.status import recipient_label
from office.papers.exchange.tables import HELD_BACK, copies, listed, outbox
from office.papers.outgoing.errata import is_needless_erratum
from office.papers.outgoing.operations import State
from office.papers.outgoing.queries import NOT_ABOUT_LETTER, ON_SECRET_ITEM
from office.papers.outgoing.recipients import Delivery, recipients_of
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.registers.books import count_of
from office.sessions.documents.pipeline.traces import NO_NAME

MOST_QUEUED = 10_000


class Terms(Struct, frozen=True, kw_only=True):
    """What the clerk states about a paper when it is first sent."""

    due: date | None = None
    priority: int = 0
    answers: tuple[DocumentReference, ...] = ()
    business: Business = Business()


class Plan(Struct):
    """The bodies that a paper would go to if it were sent now, and those that it would miss."""

    to: dict[str, str] = {}  # names by identifier
    lines: dict[str, list[int]] = {}  # the register's recipients that mean each body
    called: dict[str, str] = {}  # as `to`, with the ended bodies that each stands for
    by_hand: list[str] = []  # recipients that the directory does not know
    unreachable: dict[str, str] = {}  # as `to`, for bodies that are not on this exchange


def why_not_sendable(connection: Connection, paper: OutgoingPaper) -> UserError | None:
    if is_needless_erratum(connection, paper.id):
        return UserError("outgoing.erratum_needless")
    unissued = None if paper.state == State.ISSUED else UserError("exchange.not_issued")
    return _secrecy_refusal(connection, paper) or unissued


def _secrecy_refusal(connection: Connection, paper: OutgoingPaper) -> UserError | None:
    """Return the refusal for a paper that is a state secret or about a citizen's letter."""
    own = outgoing.c.id == paper.id
    if paper.title == NO_NAME or count_of(connection, outgoing, own, ON_SECRET_ITEM):
        return UserError("exchange.secret")
    if not count_of(connection, outgoing, own, NOT_ABOUT_LETTER):
        return UserError("exchange.sealed")
    return None


def files_of(connection: Connection, paper: OutgoingPaper, since: int = 0) -> dict[str, str]:
    """Return the names of a paper's files by digest, the signed paper first.

    Only attachments that were added after the time `since` are included.
    """
    of_paper = {"table_name": outgoing.name, "row_id": str(paper.id), "removed_at": None}
    names = {paper.pdf: f"{paper.notation.replace('/', '-')}.pdf"} if paper.pdf else {}
    attached = select(attachments).filter_by(**of_paper).where(attachments.c.added_at > since)
    for row in connection.execute(attached.order_by(attachments.c.id)):
        names.setdefault(row.file, row.name)
    return names


def reachable_organs(connection: Connection, settings: Settings) -> set[str] | None:
    """Return the identifiers that can be reached, or None if there is no limit.

    A province's server has only its councils, so nobody would fetch another body's papers.
    """
    if settings.on_province_server and settings.exchange_folder:
        return set(connection.scalars(select(listed.c.code)))
    return None


def reached_lines(
    connection: Connection, settings: Settings, paper: OutgoingPaper, lines: Sequence[str], now: int
) -> list[str]:
    """Return the lines of "Nơi nhận" to which a paper can be sent once it is issued."""
    if not settings.exchanges or _secrecy_refusal(connection, paper):
        return []
    directory = Directory(connection, localtime(now).date())
    own = directory.codes_of(settings.exchange_organ_id)
    reachable = reachable_organs(connection, settings)
    others = {line: directory.meant_by(line).keys() - own for line in lines}
    return [
        line for line, codes in others.items() if codes and (reachable is None or codes & reachable)
    ]


def send_at_issue(tx: Change, settings: Settings, paper: OutgoingPaper) -> None:
    """Send a paper that has just been issued: only its signed file, and on the default terms."""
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
    """Work out which bodies are still owed a paper, from its unsent and refused recipients."""
    directory, sent = Directory(connection, today), copies_of(connection, paper)
    lines = recipients_of(connection, paper)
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
        line_names = (row.name for row in lines if row.id in plan.lines[code])
        plan.called[code] = recipient_label(directory, code, name, line_names, language)
    return plan


def send(
    tx: Change,
    paper: OutgoingPaper,
    us: Organ,
    chosen: Collection[str],
    terms: Terms,
    reachable: Collection[str] | None = None,
) -> None:
    """Queue one package, with the `chosen` files, for all who lack the paper or have refused it."""
    _require_sendable(tx, paper)
    plan = plan_for(tx.connection, paper.id, us.id, localtime(tx.now).date(), reachable=reachable)
    document = as_sent(tx.connection, paper.id) or _build_document(paper, us, terms)
    to = tuple(Organ(*entry) for entry in plan.to.items())
    document = replace(document, sender=us, to=to)
    if document.revoked and to:
        document = _revoke(tx, paper.id, document)
    package = _queue_paper(tx, paper, document, chosen)
    _record_copies(tx, paper.id, plan, package, document.id)
    older = copies.c.document.in_([entry.id for entry in document.business.replaces])
    tx.connection.execute(copies.update().where(older).values(replaced_by=paper.id))


def _revoke(tx: Change, paper: int, document: Document) -> Document:
    """Mark the earlier paper's copies as recalled, and cite that paper for each recipient."""
    (cited,) = document.revoked
    directory = Directory(tx.connection, localtime(tx.now).date())
    earlier = fetch_all(tx.connection, SentCopy, COPIES.where(copies.c.document == cited.id))
    reached = [copy for copy in earlier if directory.current(copy.organ) in document.recipients]
    if not reached and not copies_of(tx.connection, paper):
        raise UserError("exchange.revokes_nobody", code=cited.code)
    for copy in reached:
        if not has_failed(copy) and copy.recall in ("", StatusCode.RECALL_REFUSED):
            asked = copies.update().values(recall=StatusCode.RECALL_ASKED, revoked_by=paper)
            tx.connection.execute(asked.filter_by(id=copy.id))
            tx.touch(outgoing, copy.paper)
    answers = tuple(replace(cited, organ=organ) for organ in document.recipients)
    return replace(document, answers=answers)


def update(
    tx: Change, paper: OutgoingPaper, chosen: Collection[str], terms: Terms, reason: str
) -> None:
    """Send a paper as it is now, under its old identifier, to all who have it."""
    _require_sendable(tx, paper)
    if (sent := as_sent(tx.connection, paper.id)) is None:
        raise UserError("exchange.nobody")
    holders = holders_among(copies_of(tx.connection, paper.id))
    business = Business(purpose=Purpose.UPDATE, about=sent.id, reason=reason, content_changed=True)
    terms = replace(terms, answers=() if sent.revoked else sent.answers, business=business)
    to = tuple(Organ(holder.organ, holder.name) for holder in holders)
    _queue_paper(
        tx, paper, replace(_build_document(paper, sent.sender, terms), id=sent.id, to=to), chosen
    )
    theirs = copies.update().where(copies.c.id.in_([holder.id for holder in holders]))
    tx.connection.execute(theirs.values(updated=StatusCode.RECALL_ASKED, update_reason=""))


def _require_sendable(tx: Change, paper: OutgoingPaper) -> None:
    if hindered := why_not_sendable(tx.connection, paper):
        raise hindered


def _queue_paper(
    tx: Change, paper: OutgoingPaper, document: Document, chosen: Collection[str]
) -> int:
    """Queue a document with the signed PDF and the chosen files, and return the package's id."""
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


def _record_copies(tx: Change, paper: int, plan: Plan, package: int, document: str) -> None:
    """Create or reset the paper's copy for each body in the plan, and update the register.

    A failed copy is deleted if its lines now mean other bodies.
    """
    blank = dict.fromkeys(("status", "reason", "updated", "update_reason"), "")
    fresh = {"package": package, "document": document, "hindrance": None, **blank}
    lines = {line for some in plan.lines.values() for line in some}
    for old in copies_of(tx.connection, paper):
        if has_failed(old) and old.organ not in plan.to and lines >= {*old.lines}:
            tx.connection.execute(copies.delete().filter_by(id=old.id))  # the directory was mended
    for code, name in plan.to.items():
        key = {"paper": paper, "organ": code}
        values = {"name": name, "lines": plan.lines[code], "heard_at": None, **fresh}
        if not tx.connection.execute(copies.update().filter_by(**key).values(values)).rowcount:
            tx.connection.execute(copies.insert().values(key | values))
    update_register(tx, paper, lines)


def as_sent(connection: Connection, paper: int) -> Document | None:
    """Return a sent paper with its updates, as a body that lacks it must get it.

    Return None if it was never sent, or has been erased.
    """
    from office.papers.exchange.edxml.reader import read

    query = select(outbox.c.envelope).filter_by(paper=paper).limit(1)
    envelopes = (
        connection.scalar(query.order_by(order)) for order in (outbox.c.id, outbox.c.id.desc())
    )
    match [read(envelope.encode()) for envelope in envelopes if envelope]:
        case [Document() as first, Document() as last]:
            return replace(last, answers=first.answers, business=first.business)
    return None


def _build_document(paper: OutgoingPaper, us: Organ, terms: Terms) -> Document:
    assert paper.day, "only an issued paper is sent, and that has its day"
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
    """Make the paper that this one replaces valid again, if nobody has accepted this one."""
    if not any(map(is_accepted, copies_of(tx.connection, paper))):
        tx.connection.execute(copies.update().filter_by(replaced_by=paper).values(replaced_by=None))


def on_annulled(tx: Change, paper: OutgoingPaper) -> None:
    recall(tx, paper)


def recall(tx: Change, paper: OutgoingPaper, reason: str = "") -> None:
    """Stop a paper's queued packages, and ask all who may have it to return it.

    Without a `reason`, that for which its number was annulled is given.
    """
    tx.touch(outgoing, paper.id)
    hold_back(tx, paper.id, UserError(HELD_BACK))
    _restore_replaced(tx, paper.id)
    holders = [
        copy for copy in copies_of(tx.connection, paper.id) if copy.tried and is_recallable(copy)
    ]
    if not holders:
        return
    id = holders[0].document
    own_id = id.partition(",")[0]
    sent = as_sent(tx.connection, paper.id)  # none once it is erased
    status = Status(
        sender=sent.sender if sent else Organ(own_id, current_profile().name or own_id),
        about=DocumentReference(code=paper.notation, id=id, issued=paper.day),
        code=StatusCode.RECALL_ASKED,
        at=localtime(tx.now),
        description=reason or paper.reason,
        to=tuple(Organ(copy.organ, copy.name) for copy in holders),
    )
    for addressed in for_each_recipient(status):
        queue_status(tx, addressed, code=paper.notation)
    theirs = copies.update().where(copies.c.id.in_([copy.id for copy in holders]))
    tx.connection.execute(theirs.values(recall=StatusCode.RECALL_ASKED, hindrance=None))
