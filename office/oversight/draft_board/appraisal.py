"""Shows a draft's papers to its committee, and the committee's appraisal to the drafting body.

A task's subject, which says what it is about, ends in the draft's id and the duty: handing in the
file, or appraising it.
"""

from sqlalchemy import select
from starlette.responses import Response

from db.engine import chunked
from hub.web.requests import PageRequest
from office.casework.tasks import store
from office.casework.tasks.doing.drafts import get_reports
from office.casework.tasks.notifications import notify_lead
from office.casework.tasks.requests import PREFIX
from office.casework.tasks.rules import Status
from office.decisions.record.life.draft_items import DRAFT_ITEM, KEY
from office.decisions.record.life.tables import drafts
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.kit.shortcuts import or_404
from office.kit.subjects import PartKey
from office.oversight.draft_board.queries import IS_OPEN, IS_WANTED, load_drafts
from office.oversight.draft_board.rules import Duty
from office.sessions.documents.access import IN_FILE, Reader, not_withheld, select_versions
from office.sessions.documents.closed import closed_to_public
from office.sessions.documents.redaction.outbound import send_outbound
from office.sessions.documents.rules import Kind, State
from office.sessions.documents.tables import VersionDetails, documents, versions

# One that is addressed to some people only is not for the drafting body.
IS_FOR_DRAFTER = (
    (documents.c.kind == Kind.VERIFICATION)
    & documents.c.to_all
    & (versions.c.state == State.ISSUED)
)
HANDED_TO = {Duty.FILE.value: IS_FOR_DRAFTER, Duty.APPRAISAL.value: IN_FILE & documents.c.to_all}


def announce(tx: Change) -> None:
    """Notify the drafting bodies of the appraisal reports that `tx` has issued."""
    places = set()
    for ids in chunked(list(tx.touched.get(versions.name, {}))):
        new = IS_FOR_DRAFTER & versions.c.id.in_(ids) & (versions.c.issued_at == tx.now)
        places |= {(row.session, row.item) for row in tx.connection.execute(select_versions(new))}
    for session, item in places:
        here = (drafts.c.session == session) & (item == DRAFT_ITEM) & (DRAFT_ITEM != "")
        for draft in load_drafts(tx.connection, IS_WANTED & here):
            request = draft.owed[Duty.FILE].request
            if request and (request.is_open or request.is_done):
                task = store.get_task(tx.connection, request.task.id)
                notify_lead(tx.connection, task, "draft_board.notice_appraised", tx.now)


def load_section(request: PageRequest, subject: str) -> list[tuple[str, VersionDetails]] | None:
    """Return the documents to show on the page of a draft's task, or None for any other task."""
    if not subject.startswith(PREFIX + KEY):
        return None
    return list(_load_documents(request).values()) or None


def send_document(request: PageRequest) -> Response:
    _, version = or_404(_load_documents(request).get(parse_id(request.path["document"])))
    assert version.pdf is not None  # only versions with a ready rendition are handed out
    return send_outbound(request, version.pdf, version.title)


def _load_documents(request: PageRequest) -> dict[int, tuple[str, VersionDetails]]:
    """Return the path and newest version of each document that the visitor's task gives them."""
    outsider = Reader(person="", roles=frozenset(), closed=closed_to_public(request.site))
    visitor = get_reports(request, request.db).who
    role, task = visitor.role, visitor.role.task
    id, duty = PartKey.parse(task.subject.removeprefix(PREFIX + KEY))
    leads = role.leads and not (role.lost or visitor.on_paper)
    if not (leads and duty in HANDED_TO) or task.status == Status.WITHDRAWN:
        return {}
    of_draft = (
        select(drafts.c.id)
        .filter_by(id=id)
        .where(
            IS_WANTED,
            drafts.c.session == documents.c.session,
            documents.c.item == DRAFT_ITEM,
            DRAFT_ITEM != "",
        )
    )
    if duty == Duty.APPRAISAL:  # a task that is done stays so when the committee changes
        of_draft = of_draft.where(IS_OPEN, drafts.c.committee == role.body.body)
    query = select_versions(HANDED_TO[duty] & not_withheld(outsider) & of_draft.exists())
    return {
        version.document: (f"{visitor.home}/appraisals/{version.document}", version)
        for version in fetch_all(request.db, VersionDetails, query.order_by(versions.c.id))
    }
