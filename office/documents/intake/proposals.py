"""What the machine proposes for a file that has been read, and the act that accepts it."""

from __future__ import annotations

from enum import StrEnum, auto
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import select

from hub.errors import UserError
from office.documents.access import secrets_of
from office.documents.intake.duplicates import Twin, document_of, heading_of, twin_now
from office.documents.intake.guessing.heading import Heading
from office.documents.intake.guessing.items import Offer, offers
from office.documents.intake.guessing.likeness import Likeness
from office.documents.intake.tables import Stage, arrivals
from office.documents.operations import Facts, add_document, add_version, refuse_paper_item
from office.documents.tables import documents, paper_items, renditions

if TYPE_CHECKING:
    from collections.abc import Sequence

    from sqlalchemy import Connection

    from office.documents.intake.guessing.items import Point
    from office.documents.intake.queue import Arrival
    from office.kit.changes import Change

# Remarks that need nobody's look at intake.
HARMLESS = ("pipeline.scan", "pipeline.unlocked", "redaction.signed_author")
UNCHECKED = ("pipeline.unread", "pipeline.blurred")  # a secrecy stamp may have been missed
# Doubts that only a person can settle.
FOR_PEOPLE = ("intake.doubt_stamp", "intake.doubt_paper")


class Way(StrEnum):
    """What becomes of a file."""

    VERSION = auto()
    ASIDE = auto()
    DOCUMENT = auto()


class Proposal(Struct, frozen=True, kw_only=True):
    """`document` is the one that the file may be a new version of."""

    heading: Heading
    offers: list[Offer]
    twin: Twin | None
    document: int | None
    way: Way

    def facts(self, session: int, item: str) -> Facts:
        read = ("kind", "number", "day", "title", "body")
        values = {name: getattr(self.heading, name).value for name in read}
        return Facts(session=session, item=item, **values)

    @property
    def item(self) -> str | None:
        """The item, if it is sure."""
        return self.offers[0].item if self.offers and self.offers[0].sure else None

    @property
    def reason(self) -> str:
        """The key of the words that say why there is a new version."""
        same = self.twin and self.twin.likeness is Likeness.SAME
        return "intake.reason_same" if same else "intake.reason_revised"


def propose(connection: Connection, file: Arrival, agenda: Sequence[Point]) -> Proposal:
    """Guess from the first page, and from what the session holds by now."""
    heading = heading_of(connection, file.rendition, file.name)
    numbered = select(documents.c.number, documents.c.item).filter_by(session=file.session)
    numbers = dict(connection.execute(numbered).all())
    offered = offers(heading, file.name, agenda, numbers, file.placed)
    if file.item:
        others = [offer for offer in offered if offer.item != file.item]
        offered = [Offer(file.item, "intake.why_chosen", {}, sure=True), *others[:2]]
    twin = twin_now(connection, file)
    document = file.document or document_of(connection, file.session, twin)
    way = _likely_way(twin, chosen=bool(file.document), filed=bool(document))
    return Proposal(heading=heading, offers=offered, twin=twin, document=document, way=way)


def _likely_way(twin: Twin | None, *, chosen: bool, filed: bool) -> Way:
    if chosen or (twin and twin.follows and filed):
        return Way.VERSION
    superfluous = twin and twin.likeness is Likeness.SAME and not twin.follows
    return Way.ASIDE if superfluous else Way.DOCUMENT


def doubt_of(connection: Connection, file: Arrival, proposal: Proposal, twin: Twin | None) -> str:
    """Return the key of what a person has to look at first; nothing if all is sure."""
    heading, remarks = proposal.heading, {remark["key"] for remark in file.remarks}
    on_paper = select(paper_items.c.id).filter_by(session=file.session, item=proposal.item)
    doubts = {
        "intake.doubt_stamp": remarks.intersection(UNCHECKED),
        "intake.doubt_paper": connection.scalar(on_paper),
        "intake.doubt_version": file.document,
        "intake.doubt_same": twin and twin.likeness is Likeness.SAME,
        "intake.doubt_revised": twin,
        "intake.doubt_remark": remarks.difference(HARMLESS),
    }
    unsure = {
        "intake.doubt_kind": not heading.kind.sure,
        "intake.doubt_item": proposal.item is None,
        "intake.doubt_title": not heading.title.sure,
        "intake.doubt_number": not heading.number.sure,
        "intake.doubt_day": not heading.day.sure,
    }
    # A wrong guess does not hold back an invitation's file, unless it may belong to a secret item.
    if not file.send or secrets_of(connection, file.session):
        doubts |= unsure
    return next((key for key, result in doubts.items() if result), "")


def move_on(connection: Connection, file: Arrival, stage: Stage, **values: object) -> bool:
    """Put a file in another stage, unless somebody has moved or erased it since it was read."""
    told = file.stage in (Stage.FAILED, Stage.ERASED)
    unmoved = arrivals.c.stage != Stage.CLOSED if told else arrivals.c.stage == file.stage
    state = connection.scalar(select(renditions.c.state).filter_by(id=file.rendition))
    if state == "erased" and stage is not Stage.CLOSED:
        return False
    moved = arrivals.update().where(arrivals.c.id == file.id, unmoved)
    return bool(connection.execute(moved.values(stage=stage, **values)).rowcount)


def file_as_document(tx: Change, file: Arrival, facts: Facts) -> int | None:
    """File it as a draft and return the version. Only now does its content enter the log."""
    if move_on(tx.connection, file, Stage.FILED):
        return add_document(tx, facts, file.rendition)[1]
    return None


def file_as_version(tx: Change, file: Arrival, proposal: Proposal, reason: str) -> None:
    """File it as a draft of the proposed document, which gets the number and date it lacked."""
    query = select(documents).filter_by(id=proposal.document, session=file.session)
    if not (document := tx.connection.execute(query).first()):
        raise UserError("intake.document_gone")
    refuse_paper_item(tx, file.session, document.item)
    if move_on(tx.connection, file, Stage.FILED):
        add_version(tx, document.id, file.rendition, reason)
        read = {name: getattr(proposal.heading, name) for name in ("number", "day")}
        sure = {name: guess.value for name, guess in read.items() if guess.sure}
        lacking = {name: value for name, value in sure.items() if not getattr(document, name)}
        if lacking:
            tx.update(documents, document.id, **lacking)
