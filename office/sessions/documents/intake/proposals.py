"""Proposes what to do with an uploaded file that has been read, and files it."""

from collections.abc import Sequence
from enum import StrEnum, auto

from msgspec import Struct, to_builtins
from sqlalchemy import Connection, select

from hub.errors import UserError
from office.kit.changes import Change
from office.kit.database.records import fetch_first
from office.sessions.documents.access import secret_items_marker
from office.sessions.documents.content import Remark
from office.sessions.documents.intake.duplicates import Twin, current_twin, document_of, heading_of
from office.sessions.documents.intake.guessing.heading import Heading
from office.sessions.documents.intake.guessing.items import Offer, Point, offers
from office.sessions.documents.intake.guessing.likeness import Likeness
from office.sessions.documents.intake.queue import IntakeDetails
from office.sessions.documents.intake.tables import Stage, intake_files
from office.sessions.documents.operations import Facts, add_document, add_version, refuse_paper_item
from office.sessions.documents.tables import Document, documents, paper_items, renditions

# Remarks that need nobody's look at intake.
HARMLESS = ("pipeline.scan", "pipeline.unlocked", "redaction.signed_author")
UNCHECKED = ("pipeline.unread", "pipeline.blurred")  # a secrecy stamp may have been missed
# Doubts that only a person can settle.
FOR_PEOPLE = ("intake.doubt_stamp", "intake.doubt_paper")


class Way(StrEnum):
    """What becomes of a file: a new version, set aside, or a new document."""

    VERSION = auto()
    ASIDE = auto()
    DOCUMENT = auto()


class Proposal(Struct, frozen=True, kw_only=True):
    """The guesses about a file. `document` is the one of which it may be a new version."""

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
        return self.offers[0].item if self.offers and self.offers[0].sure else None

    @property
    def reason(self) -> str:
        same = self.twin and self.twin.likeness is Likeness.SAME
        return "intake.reason_same" if same else "intake.reason_revised"


def propose(connection: Connection, file: IntakeDetails, agenda: Sequence[Point]) -> Proposal:
    heading = heading_of(connection, file.rendition_id, file.name)
    numbered = select(documents.c.number, documents.c.item).filter_by(session=file.session)
    numbers = dict(connection.execute(numbered).all())
    offered = offers(heading, file.name, agenda, numbers, file.placed)
    if file.item:
        others = [offer for offer in offered if offer.item != file.item]
        offered = [Offer(file.item, "intake.why_chosen", {}, sure=True), *others[:2]]
    twin = current_twin(connection, file)
    document = file.document or document_of(connection, file.session, twin)
    way = _likely_way(twin, chosen=bool(file.document), filed=bool(document))
    return Proposal(heading=heading, offers=offered, twin=twin, document=document, way=way)


def _likely_way(twin: Twin | None, *, chosen: bool, filed: bool) -> Way:
    """Return what should become of a file.

    `chosen` says that the clerk named its document, and `filed` that it has a document to be a
    version of.
    """
    if chosen or (twin and twin.follows and filed):
        return Way.VERSION
    superfluous = twin and twin.likeness is Likeness.SAME and not twin.follows
    return Way.ASIDE if superfluous else Way.DOCUMENT


def doubt_of(
    connection: Connection, file: IntakeDetails, proposal: Proposal, twin: Twin | None
) -> str:
    """Return the catalogue key of the first doubt that a person must settle, or "" if there is
    none.
    """
    heading, remarks = proposal.heading, {remark["key"] for remark in file.remarks or ()}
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
    if not file.send or secret_items_marker(connection, file.session):
        doubts |= unsure
    return next((key for key, result in doubts.items() if result), "")


def move_to_stage(
    connection: Connection,
    file: IntakeDetails,
    stage: Stage,
    *,
    doubt: str = "",
    twin: Twin | None = None,
    forget_name: bool = False,
) -> bool:
    """Put a file in another stage. Return False if it was moved or erased since it was loaded."""
    is_derived_stage = file.stage in (Stage.FAILED, Stage.ERASED)
    unmoved = (
        intake_files.c.stage != Stage.CLOSED
        if is_derived_stage
        else intake_files.c.stage == file.stage
    )
    state = connection.scalar(select(renditions.c.state).filter_by(id=file.rendition))
    if state == "erased" and stage is not Stage.CLOSED:
        return False
    moved = intake_files.update().where(intake_files.c.id == file.id, unmoved)
    if doubt:
        moved = moved.values(why=to_builtins(Remark(doubt)), twin=to_builtins(twin))
    if forget_name:
        moved = moved.values(name="")
    return bool(connection.execute(moved.values(stage=stage)).rowcount)


def file_as_document(tx: Change, file: IntakeDetails, facts: Facts) -> int | None:
    """File it as a draft and return the version. Only now does its content enter the log."""
    if move_to_stage(tx.connection, file, Stage.FILED):
        return add_document(tx, facts, file.rendition_id)[1]
    return None


def file_as_version(tx: Change, file: IntakeDetails, proposal: Proposal, reason: str) -> None:
    """File it as a draft of the proposed document, which gets the number and date it lacked."""
    query = select(documents).filter_by(id=proposal.document, session=file.session)
    if not (document := fetch_first(tx.connection, Document, query)):
        raise UserError("intake.document_gone")
    refuse_paper_item(tx, file.session, document.item)
    if move_to_stage(tx.connection, file, Stage.FILED):
        add_version(tx, document.id, file.rendition_id, reason)
        read = {name: getattr(proposal.heading, name) for name in ("number", "day")}
        sure = {name: guess.value for name, guess in read.items() if guess.sure}
        lacking = {name: value for name, value in sure.items() if not getattr(document, name)}
        if lacking:
            tx.update(documents, document.id, **lacking)
