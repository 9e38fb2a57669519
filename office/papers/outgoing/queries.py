"""Reads the outgoing register for a user, who sees every number but not every paper's text."""

from collections.abc import Sequence
from datetime import date
from typing import Any

from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, Row, Text, cast, exists, false, func, select

from hub.catalogue import LANGUAGES, text
from hub.web.requests import PageRequest
from hub.web.users import known_outlines
from office.kit.database.records import fetch_first
from office.kit.formats import parse_id
from office.kit.registry import implementations_of
from office.kit.rights.groups import DELEGATION_STAFF
from office.kit.roles import RECORD_READERS
from office.kit.search.sources import Hit, joined
from office.kit.shortcuts import or_404
from office.kit.subjects import Subject
from office.kit.tabular.cells import format_value
from office.kit.tabular.words import normalize_text
from office.papers.outgoing.closed import is_closed_paper
from office.papers.outgoing.errata import NEEDLESS_ERRATA
from office.papers.outgoing.hooks import (
    CORRECTED_PAPERS,
    WITHHELD_PAPERS,
    DeliveryStatus,
    delivery_channel,
)
from office.papers.outgoing.operations import CORRECTION, IN_BOOK, STANDING, State
from office.papers.outgoing.recipients import Delivery, addressees, deliveries_of
from office.papers.outgoing.series import DELEGATION, LETTER, kind_of
from office.papers.outgoing.store import find_paper
from office.papers.outgoing.tables import OutgoingPaper, PaperRecipient, outgoing
from office.papers.registers.books import OUT
from office.papers.registers.permissions import OVERSEE
from office.sessions.documents.tables import paper_items
from office.sessions.session.access import roles_by_session

# Matches papers that are not about a citizen's letter. The scan of one that is may name a
# denouncer, so the letter's page stores it sealed.
NOT_ABOUT_LETTER = ~(
    outgoing.c.subject.startswith("letter:") | outgoing.c.link.startswith("/office/letters/")
)
_SECRET = "resolution:" + cast(paper_items.c.session, Text) + ":" + paper_items.c.item
ON_SECRET_ITEM = exists().where(outgoing.c.subject == _SECRET)


class ListedPaper(OutgoingPaper, frozen=True):
    withheld: bool  # the user may see only its number
    heading: str
    deliveries: list[PaperRecipient]
    standing: DeliveryStatus  # what the delivery channel knows of it
    names: list[str]  # of the recipients
    to: str
    sent_on: date | None  # to the first recipient
    receipts: str
    remarks: str


def not_withheld() -> list[ColumnElement[bool]]:
    """Return the conditions that leave out papers whose PDF nobody may see."""
    return [outgoing.c.id.not_in(query) for query in implementations_of(WITHHELD_PAPERS)]


def hidden(request: PageRequest) -> ColumnElement[bool]:
    """Match the papers that the user may not read.

    Those are on a secret item, of a session in which the user does not oversee the register, or of
    another workspace. Closed business is only for those who read the record.
    """
    roles = roles_by_session(request, known_outlines(request.site, request.user))
    schedule = request.site.sessions.schedule()
    # A deleted session has no roles of its own, so the user's count, unless it was private.
    roles |= dict.fromkeys((0, *schedule.deleted - schedule.private), request.user.roles)
    overseen = [number for number, held in roles.items() if held & OVERSEE.all]
    closed = outgoing.c.session.not_in(overseen) | ON_SECRET_ITEM
    admitted = [number for number, held in roles.items() if held & RECORD_READERS]
    closed |= outgoing.c.session.not_in(admitted) & is_closed_paper()
    return (outgoing.c.session.is_not(None) & closed) | of_other_workspace(request)


def of_other_workspace(request: PageRequest) -> ColumnElement[bool]:
    """Match the delegation's papers, unless the user is on its staff.

    A meeting's papers never match: its own list decides who reads them.
    """
    if request.user.may(DELEGATION_STAFF):
        return false()
    return outgoing.c.series.startswith(f"{DELEGATION}/") & outgoing.c.session.is_(None)


def known(request: PageRequest) -> ColumnElement[bool]:
    """Match all papers but those of meetings that are hidden from the user.

    Only the list of a year's numbers does without this condition.
    """
    return func.coalesce(outgoing.c.session, 0).not_in(request.user.hidden_meetings())


def findable(request: PageRequest) -> ColumnElement[bool]:
    return outgoing.c.state.in_((*IN_BOOK, State.ENTERED)) & ~hidden(request)


def get_paper(connection: Connection, request: PageRequest) -> OutgoingPaper:
    """Return the paper whose id is in the path, or raise NotFound if the user may not see it."""
    return or_404(find_paper(connection, parse_id(request.path["id"]), ~hidden(request)))


def at_same_step(request: PageRequest, paper: OutgoingPaper) -> Sequence[Row[Any]]:
    """Return the meeting's other papers that the clerk can handle together with this one.

    If this paper waits for signatures, they are the others that do too. If it is numbered or
    issued, they are those that wait for a scan. The rows are raw, because they go on to the
    channel's hook.
    """
    if paper.session is None or paper.state not in (State.SIGNING, State.NUMBERED, State.ISSUED):
        return []
    state = State.SIGNING if paper.state == State.SIGNING else State.NUMBERED
    query = select(outgoing).filter_by(session=paper.session, state=state)
    query = query.where(outgoing.c.id != paper.id, ~hidden(request))
    return request.db.execute(query.order_by(outgoing.c.id)).all()


def is_entered(paper: OutgoingPaper) -> bool:
    """Return whether a paper was typed into the register, and not submitted for signing."""
    return paper.by_hand and paper.pdf is None and paper.session is None


def is_typed(paper: OutgoingPaper) -> bool:
    """Return whether a clerk typed a paper in, so that no module has its text."""
    return not paper.subject or (not paper.link and corrected_id(paper) != 0)


def corrected_id(paper: OutgoingPaper) -> int:
    """Return the id of the paper that this one corrects, or 0."""
    subject = Subject.parse(paper.subject)
    return subject.id if subject.kind == CORRECTION else 0


def correction_of(connection: Connection, paper: int) -> OutgoingPaper | None:
    """Return a paper's correction, if that waits for its number or is issued."""
    query = select(outgoing).filter_by(subject=f"{CORRECTION}:{paper}")
    active = outgoing.c.state.in_((*STANDING, State.ENTERED))
    return fetch_first(connection, OutgoingPaper, query.where(active))


def heading_of(series: str, title: str) -> str:
    """Return a paper's type and title ("tên loại và trích yếu"), in Vietnamese."""
    kind = text(LANGUAGES[0], f"outgoing.type_{kind_of(series)}")
    if normalize_text(title).startswith(normalize_text(kind)):
        return title
    runs_on = title[:1].islower() or (kind_of(series) == LETTER and title.startswith("V/v"))
    return f"{kind} {title}" if runs_on else f"{kind}: {title}"


def hit_of(row: Row[Any]) -> Hit:
    paper = OutgoingPaper.from_row(row)
    title = joined(paper.notation and f"Số {paper.notation}", heading_of(paper.series, paper.title))
    return Hit(title, f"{OUT}/{paper.id}", joined(paper.signer, paper.note), day=paper.day)


def entries_of(
    connection: Connection, papers: Sequence[OutgoingPaper], withheld: set[int], language: str
) -> list[ListedPaper]:
    """Return the register's entry for each paper. Those whose id is `withheld` lack their text."""
    recipients = deliveries_of(connection, [paper.id for paper in papers])
    if channel := delivery_channel():
        statuses = channel.statuses(connection, recipients, language)
    else:
        statuses = {id: DeliveryStatus() for id in recipients}
    corrected = {
        id for query in implementations_of(CORRECTED_PAPERS) for id in connection.scalars(query)
    }
    for id in statuses.keys() & corrected:
        statuses[id].replaced = statuses[id].replaced or text(language, "outgoing.superseded")
    if any(paper.kind == LETTER for paper in papers):
        for id in statuses.keys() & set(connection.scalars(NEEDLESS_ERRATA)):
            statuses[id].needless = text(language, "outgoing.erratum_needless")
    return [
        _withheld_entry(paper, language)
        if paper.id in withheld
        else _entry(paper, recipients[paper.id], statuses[paper.id], language)
        for paper in papers
    ]


def _entry(
    paper: OutgoingPaper, copies: list[PaperRecipient], status: DeliveryStatus, language: str
) -> ListedPaper:
    """Build a paper's entry. A body that has ended is named together with its successor."""
    labels = {copy.id: status.heirs.get(copy.id, copy.name) for copy in copies}
    names = list(labels.values()) or addressees(paper.recipients)[0]
    receipts = (_receipt(copy, labels[copy.id], language) for copy in copies if copy.answered_on)
    annulled = paper.state == State.ANNULLED
    reason = text(language, "outgoing.annulled_because", reason=paper.reason.rstrip("."))
    return ListedPaper(
        **paper.as_dict(),
        withheld=False,
        heading=heading_of(paper.series, paper.title),
        deliveries=copies,
        standing=status,
        names=names,
        to="; ".join(names),
        sent_on=min((copy.sent_on for copy in copies if copy.sent_on), default=None),
        receipts="; ".join(receipts),
        remarks=joined(reason if annulled else "", status.withdrawn, paper.note),
    )


def _withheld_entry(paper: OutgoingPaper, language: str) -> ListedPaper:
    """Build a paper's entry without its heading, recipients, note and reason."""
    bare = replace(paper, recipients=[], note="", reason="…")
    heading = heading_of(paper.series, f"({text(language, 'outgoing.withheld')})")
    return replace(_entry(bare, [], DeliveryStatus(), language), withheld=True, heading=heading)


def _receipt(copy: PaperRecipient, name: str, language: str) -> str:
    """Describe when a recipient received or refused its copy."""
    refused = text(language, "outgoing.copy_refused") if copy.state == Delivery.REFUSED else ""
    return f"{name}: " + ", ".join(
        filter(None, (format_value(copy.answered_on), refused, copy.remark))
    )
