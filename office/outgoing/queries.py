"""Reads the outgoing register for somebody. Each number is shown, but not each paper's words."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import Text, cast, exists, false, func, select

from hub.catalogue import LANGUAGES, text
from hub.errors import NotFound
from hub.web.users import known_outlines
from office.documents.tables import paper_items
from office.kit.formats import parse_id
from office.kit.hooks import DeliveryStatus
from office.kit.registry import corrected_papers, delivery_channel, secrecy_slices
from office.kit.rights.groups import DELEGATION_STAFF
from office.kit.search.sources import Hit, joined
from office.kit.tables.cells import format_value
from office.kit.tables.words import normalize_text
from office.outgoing.errata import NEEDLESS_ERRATA
from office.outgoing.operations import CORRECTION, IN_BOOK, STANDING, State
from office.outgoing.recipients import Delivery, addressees, deliveries_of
from office.outgoing.series import DELEGATION, LETTER, kind_of
from office.outgoing.tables import outgoing
from office.registers.books import OUT
from office.registers.permissions import OVERSEE
from office.session.access import roles_by_session

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from sqlalchemy import ColumnElement, Connection, Row

    from hub.web.requests import PageRequest

    Line = Mapping[Any, Any]

# The scan of a paper about a citizen's letter may name a denouncer: the letter's page seals it.
IN_THE_OPEN = ~(
    outgoing.c.subject.startswith("letter:") | outgoing.c.link.startswith("/office/letters/")
)
_SECRET = "resolution:" + cast(paper_items.c.session, Text) + ":" + paper_items.c.item
ON_SECRET_ITEM = exists().where(outgoing.c.subject == _SECRET)


def not_withheld() -> list[ColumnElement[bool]]:
    """Return the conditions that leave out papers whose PDF nobody may see."""
    queries = (office_slice.withheld_papers for office_slice in secrecy_slices())
    return [outgoing.c.id.not_in(query) for query in queries if query is not None]


def hidden(request: PageRequest) -> ColumnElement[bool]:
    """Say of a paper that it is on a secret item, or of a session where the visitor has no part."""
    roles = roles_by_session(request, known_outlines(request.site, request.user))
    schedule = request.site.sessions.schedule()
    roles |= dict.fromkeys((0, *schedule.deleted - schedule.private), request.user.roles)
    entered = [number for number, held in roles.items() if held & OVERSEE.all]
    closed = outgoing.c.session.not_in(entered) | ON_SECRET_ITEM
    return (outgoing.c.session.is_not(None) & closed) | of_other_workspace(request)


def of_other_workspace(request: PageRequest) -> ColumnElement[bool]:
    """Match the delegation's papers unless the user serves it. A meeting's follow its own list."""
    if request.user.may(DELEGATION_STAFF):
        return false()
    return outgoing.c.series.startswith(f"{DELEGATION}/") & outgoing.c.session.is_(None)


def known(request: PageRequest) -> ColumnElement[bool]:
    """Leave out the papers of other bodies' meetings. Only the book still shows their numbers."""
    return func.coalesce(outgoing.c.session, 0).not_in(request.user.hidden_meetings())


def findable(request: PageRequest) -> ColumnElement[bool]:
    return outgoing.c.state.in_((*IN_BOOK, State.ENTERED)) & ~hidden(request)


def get_paper(connection: Connection, request: PageRequest) -> Row[Any]:
    query = select(outgoing).filter_by(id=parse_id(request.path["id"])).where(~hidden(request))
    if row := connection.execute(query).first():
        return row
    raise NotFound


def at_same_step(connection: Connection, request: PageRequest, paper: Row[Any]) -> list[Row[Any]]:
    """Return the meeting's other papers that wait for signatures like this one, or else a scan."""
    if paper.session is None or paper.state not in (State.SIGNING, State.NUMBERED, State.ISSUED):
        return []
    state = State.SIGNING if paper.state == State.SIGNING else State.NUMBERED
    query = select(outgoing).filter_by(session=paper.session, state=state)
    query = query.where(outgoing.c.id != paper.id, ~hidden(request))
    return list(connection.execute(query.order_by(outgoing.c.id)))


def is_entered(row: Row[Any]) -> bool:
    """Say that a paper was typed into the register, and not submitted for signing."""
    return row.by_hand and row.pdf is None and row.session is None


def is_typed(row: Row[Any]) -> bool:
    """Say that a clerk typed a paper in, so that no module knows its words."""
    return not row.subject or (not row.link and corrected_id(row) != 0)


def corrected_id(row: Row[Any]) -> int:
    """Return the id of the paper that this one corrects, or 0."""
    kind, _, key = row.subject.partition(":")
    return parse_id(key) if kind == CORRECTION else 0


def correction_of(connection: Connection, paper: int) -> Row[Any] | None:
    """Return a paper's correction, if that waits for its number or is issued."""
    query = select(outgoing).filter_by(subject=f"{CORRECTION}:{paper}")
    return connection.execute(query.where(outgoing.c.state.in_((*STANDING, State.ENTERED)))).first()


def heading_of(series: str, title: str) -> str:
    """Return "tên loại và trích yếu", in the language of papers."""
    kind = text(LANGUAGES[0], f"outgoing.type_{kind_of(series)}")
    if normalize_text(title).startswith(normalize_text(kind)):
        return title
    runs_on = title[:1].islower() or (kind_of(series) == LETTER and title.startswith("V/v"))
    return f"{kind} {title}" if runs_on else f"{kind}: {title}"


def hit_of(row: Any) -> Hit:
    heading = heading_of(row.series, row.title)
    title = joined(row.notation and f"Số {row.notation}", heading)
    return Hit(title, f"{OUT}/{row.id}", joined(row.signer, row.note), day=row.day)


def lines_of(
    connection: Connection, rows: Sequence[Line], withheld: set[int], language: str
) -> list[Line]:
    """Return rows with all that the register's columns say."""
    copies = deliveries_of(connection, [row["id"] for row in rows])
    if channel := delivery_channel():
        statuses = channel.statuses(connection, copies, language)
    else:
        statuses = {paper: DeliveryStatus() for paper in copies}
    corrected = {paper for query in corrected_papers() for paper in connection.scalars(query)}
    for paper in statuses.keys() & corrected:
        statuses[paper].replaced = statuses[paper].replaced or text(language, "outgoing.superseded")
    if any(row["kind"] == LETTER for row in rows):
        for paper in statuses.keys() & set(connection.scalars(NEEDLESS_ERRATA)):
            statuses[paper].needless = text(language, "outgoing.erratum_needless")
    return [
        _withheld(row, language)
        if row["id"] in withheld
        else _line(row, copies[row["id"]], statuses[row["id"]], language)
        for row in rows
    ]


def _line(row: Line, copies: list[Row[Any]], status: DeliveryStatus, language: str) -> Line:
    called = {copy.id: status.heirs.get(copy.id, copy.name) for copy in copies}
    names = list(called.values()) or addressees(row["recipients"])[0]
    answers = (_answer(copy, called[copy.id], language) for copy in copies if copy.answered_on)
    annulled = row["state"] == State.ANNULLED
    reason = text(language, "outgoing.annulled_because", reason=row["reason"].rstrip("."))
    return dict(row) | {
        "withheld": False,
        "heading": heading_of(row["series"], row["title"]),
        "deliveries": copies,
        "standing": status,
        "names": names,
        "to": "; ".join(names),
        "sent_on": min((copy.sent_on for copy in copies if copy.sent_on), default=None),
        "receipts": "; ".join(answers),
        "remarks": joined(reason if annulled else "", status.withdrawn, row["note"]),
    }


def _withheld(row: Line, language: str) -> Line:
    bare = {**row, "recipients": [], "note": "", "reason": "…"}
    heading = heading_of(row["series"], f"({text(language, 'outgoing.withheld')})")
    return {**_line(bare, [], DeliveryStatus(), language), "withheld": True, "heading": heading}


def _answer(copy: Row[Any], name: str, language: str) -> str:
    refused = text(language, "outgoing.copy_refused") if copy.state == Delivery.REFUSED else ""
    return f"{name}: " + ", ".join(
        filter(None, (format_value(copy.answered_on), refused, copy.remark))
    )
