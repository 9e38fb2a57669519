"""What the board does when other parts of the office change, and what it adds to their pages."""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from functools import partial

from sqlalchemy import select

from hub.catalogue import text
from hub.meeting.conditions import has_begun
from hub.meeting.state.host_state import BodyKind
from hub.web.requests import PageRequest
from office.casework.tasks.giving.secrecy import forget
from office.casework.tasks.requests import PREFIX, accepted_reports
from office.casework.tasks.tables import reports, tasks
from office.decisions.record.life.draft_items import DRAFT_ITEM, KEY
from office.decisions.record.life.operations import hand_over
from office.decisions.record.life.queries import life_of
from office.decisions.record.life.rules import DraftState, entered_key
from office.decisions.record.life.tables import drafts
from office.decisions.record.resolutions.effect import Effects
from office.decisions.record.resolutions.tables import resolutions
from office.kit.changes import Change
from office.kit.files.evidence import Evidence
from office.kit.files.tables import attachments
from office.kit.redaction import redact_rows
from office.kit.rights.tables import Unit
from office.kit.roles import ORGANIZERS_AND_CHAIR
from office.kit.unit_merge import reassign_rows
from office.oversight.draft_board import appraisal, notice, operations
from office.oversight.draft_board.follow import follow_soon
from office.oversight.draft_board.queries import IS_OPEN, IS_WANTED, load_drafts, load_waiting
from office.oversight.draft_board.revisions import load_revisions
from office.oversight.draft_board.rules import OFFICE_STEPS, Duty, Step
from office.oversight.supervision.tables import supervisions
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork.drafts import say
from office.planning.agenda.operations import Matter, waiting_matters
from office.sessions.documents.tables import documents, versions
from office.sessions.session.access import SessionContext
from office.sessions.session.agenda import agenda_items
from office.sessions.session.start.hooks import ChecklistItem, Phase


def changed(tx: Change) -> None:
    """Announce new appraisals, and queue the follow-up job if a document or a report
    has changed.
    """
    appraisal.announce(tx)
    if tx.touched.keys() & {documents.name, versions.name} or any(accepted_reports(tx, KEY)):
        follow_soon(tx.connection)


def issued(tx: Change, paper: OutgoingPaper) -> None:
    """Record the assignments of an issued notice, or link an issued resolution to its proposal."""
    if paper.subject.startswith(f"{notice.PAPER}:"):
        notice.note_issue(tx, paper)
    elif paper.subject.startswith("resolution:"):
        _replace_proposal(tx, paper)


def _replace_proposal(tx: Change, paper: OutgoingPaper) -> None:
    """Put an issued resolution in the place of its draft's proposal in the library."""
    same_item = (drafts.c.session == resolutions.c.session) & (resolutions.c.item == DRAFT_ITEM)
    query = (
        select(resolutions.c.id, drafts.c.proposal)
        .join_from(resolutions, drafts, same_item)
        .where(resolutions.c.paper == paper.id, ~resolutions.c.withheld, IS_WANTED)
        .where(drafts.c.proposal.in_(operations.list_proposals(tx.connection)))
    )
    for resolution, proposal in tx.connection.execute(query).all():
        key = entered_key(proposal)
        values = {"resolution": str(resolution)}
        reassign_rows(tx, supervisions, values, supervisions.c.resolution == key)
        hand_over(tx, life_of(tx.connection, Effects(tx.connection, [key]), key), str(resolution))


def annulled(tx: Change, paper: OutgoingPaper) -> None:
    """Unassign the drafts of a notice that has been annulled. Other papers change nothing."""
    notice.note_annulment(tx, paper)


def merged(tx: Change, old: Unit, heir: Unit) -> dict[str, int]:
    """Hand a merged body's open drafts to its successor.

    Return their count under the translation key of its label, or `{}` if there were none.
    """
    count = sum(
        reassign_rows(tx, drafts, {name: heir.name}, IS_OPEN, drafts.c[name] == old.name)
        for name in ("submitter", "committee")
    )
    return {"draft_board.moved": count} if count else {}


def made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    """Withdraw the drafts of items that became secret, and remove their texts and their tasks'
    files.

    Their papers go by hand from then on.
    """
    here = (drafts.c.session == session) & DRAFT_ITEM.in_(items)
    formerly = (drafts.c.former_session == session) & drafts.c.former_item.in_(items)
    for draft in load_drafts(tx.connection, here | formerly):
        id, subjects = draft.row.id, [PREFIX + draft.key(duty) for duty in Duty]
        notice.withhold_notices(tx, draft)
        redact_rows(tx, drafts.c.id, [id], title="", reason="")
        forget(tx, subjects)
        sent = select(reports.c.id).join(tasks).where(tasks.c.subject.in_(subjects))
        files = Evidence(reports).of(tx.connection, tx.connection.scalars(sent).all())
        for file in (*files, *Evidence(drafts).of(tx.connection, [id])):
            tx.update(attachments, file.id, removed_at=tx.now)
        tx.update(drafts, id, state=DraftState.WITHDRAWN, proposal=None, **operations.UNASSIGNED)


def agenda_start(request: PageRequest, bodies: Sequence[str]) -> list[Matter]:
    """Return the registrations that await a decision and are on no coming meeting's agenda."""
    if not any(body.startswith(f"{BodyKind.STANDING}:") for body in bodies):
        return []
    found = load_drafts(request.db, IS_OPEN & ~drafts.c.approved)
    matters = [
        Matter(
            f"draft-decision:{draft.row.id}", say("draft_board.agenda_decision", name=draft.name)
        )
        for draft in found
        if draft.needs_decision
    ]
    return waiting_matters(request.site, matters)


def checklist(request: PageRequest, context: SessionContext) -> Iterator[ChecklistItem]:
    if context.meeting.host or not context.roles & ORGANIZERS_AND_CHAIR:
        return
    t, begun = partial(text, request.user.language), has_begun(context.meeting)
    schedule = request.site.sessions.schedule()
    on_board = load_drafts(request.db, IS_WANTED & (drafts.c.session == context.number))
    waiting = [] if begun else load_waiting(request.db, schedule, context.number)
    revised = len(load_revisions(request.site, request.db, on_board))
    agenda = {item.id for item in agenda_items(context.meeting)}
    steps = Counter(draft.step(agenda) for draft in on_board)
    parts = (
        [t("draft_board.ready_count", count=steps[Step.READY], whole=len(on_board))]
        if on_board
        else []
    )
    parts += [t("draft_board.revised_count", count=revised)] if revised else []
    parts += [t("draft_board.waiting_count", count=len(waiting))] if waiting else []
    # On the day itself the hall comes first.
    is_late = begun or context.meeting.session.starts <= str(request.today)
    yield ChecklistItem(
        phase=Phase.PAPERS,
        title=t("draft_board.title"),
        detail=", ".join(parts) or t("draft_board.none"),
        act=t("draft_board.open"),
        path=notice.BOARD.format(session=context.number),
        done=bool(on_board) and steps[Step.READY] == len(on_board),
        optional=is_late or not steps.keys() & OFFICE_STEPS,
        progress=(steps[Step.READY], len(on_board)),
    )
