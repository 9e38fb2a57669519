"""The board of a session or of all open drafts, and the page of one draft."""

from typing import Any

from sqlalchemy import select
from starlette.responses import Response

from hub.errors import UserError
from hub.meeting.conditions import has_begun
from hub.meeting.kinds import Stage
from hub.web.requests import PageRequest
from hub.web.users import OPEN_SECONDS
from office.decisions.record.life.rules import DRAFTS
from office.decisions.record.life.tables import drafts
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.confirm import read_remark
from office.kit.files.attachments import Attachments
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.rights import INSIDE, Policy
from office.kit.rights.groups import LEADERS, OFFICE
from office.kit.roles import ORGANIZERS
from office.oversight.draft_board import agenda, notice, operations
from office.oversight.draft_board.edit_views import possible_actions
from office.oversight.draft_board.follow import follow_session
from office.oversight.draft_board.queries import (
    IS_OPEN,
    BoardDraft,
    coming_sessions,
    get_draft,
    load_drafts,
    load_dues,
    load_waiting,
    opening_of,
)
from office.oversight.draft_board.revisions import load_revisions
from office.oversight.draft_board.rules import OFFICE_STEPS, OPEN_STEPS, STEPS, Step
from office.papers.paperwork.drafts import paper_path, say
from office.papers.paperwork.store import last_editions, withdraw_paper
from office.sessions.documents.dossiers.paths import item_path
from office.sessions.session.access import get_session
from office.sessions.session.agenda import agenda_items

READ = Policy(all=OFFICE | LEADERS | INSIDE)
WRITE = Policy(all=ORGANIZERS)
FILES = Attachments(drafts, DRAFTS, READ, WRITE, takes=IS_OPEN)
RECENTLY_STOPPED = 20


def board(request: PageRequest, refusal: UserError | None = None) -> Response:
    context = get_session(request)
    number, meeting = context.number, context.meeting
    outline = request.site.sessions.outlines().get(number)
    schedule, begun = request.site.sessions.schedule(), has_begun(meeting)
    is_closed = meeting.session.stage is Stage.CLOSED
    on_board = load_drafts(request.db, drafts.c.session == number)
    notices = notice.list_notices(request.db, number)
    values: dict[str, Any] = {
        "waiting": [] if begun else load_waiting(request.db, schedule, number),
        "offered": [] if is_closed else agenda.offered_items(request.db, number, meeting),
        "dues": load_dues(request.db, outline),
        "editions": last_editions(request.db, notices),
        "to_assign": len(notice.awaiting_notice(request.db, number)),
    }
    places = {item.id: place for place, item in enumerate(agenda_items(meeting))}
    on_board.sort(key=lambda draft: places.get(draft.row.item, len(places)))
    rows = [(draft, draft.step(places)) for draft in on_board]
    return render(
        request,
        "draft_board/board.html",
        held=context,
        path=notice.BOARD.format(session=number),
        refusal=refusal,
        opening=opening_of(outline),
        notices=notices,
        outdated=not begun and notice.any_outdated(request, values["editions"].values()),
        may_change=bool(context.roles & ORGANIZERS),
        **_board_values(request, rows) | values,
    )


def list_all(request: PageRequest) -> Response:
    """List the open drafts of all sessions, and the latest that ended without one."""
    stopped = select(drafts.c.id).where(~IS_OPEN, drafts.c.session.is_(None))
    recent = stopped.order_by(drafts.c.id.desc()).limit(RECENTLY_STOPPED)
    found = load_drafts(request.db, IS_OPEN | drafts.c.id.in_(request.db.scalars(recent).all()))
    registered = set(request.db.scalars(select(drafts.c.proposal)))
    proposals = operations.list_proposals(request.db)
    return render(
        request,
        "draft_board/board.html",
        held=None,
        refusal=None,
        may_change=request.user.may(ORGANIZERS),
        outlines=request.site.sessions.outlines(),
        proposals={id: title for id, title in proposals.items() if id not in registered},
        **_board_values(request, [(draft, draft.step()) for draft in found]),
    )


def _board_values(request: PageRequest, rows: list[tuple[BoardDraft, Step]]) -> dict[str, Any]:
    """Return the template values that both boards use. `first` is the office's most urgent step."""
    for_office = [row for row in rows if row[1] in OFFICE_STEPS]
    revisions = load_revisions(request.site, request.db, [draft for draft, _ in rows])
    return {
        "rows": rows,
        "revisions": revisions,
        "first": min(for_office, key=lambda row: STEPS.index(row[1]), default=None),
        "open_steps": OPEN_STEPS,
        "office_steps": OFFICE_STEPS,
        "today": request.today,
    }


def take(request: PageRequest) -> Response:
    """Put the ticked items on the board, and the ticked drafts on the agenda."""
    context = get_session(request)
    number, meeting = context.number, context.meeting

    def work(tx: Change) -> bool:
        agenda.take_items(tx, number, meeting, request.form_lists.get("item", ()), request.today)
        follow_session(tx, number, request.site.sessions.outlines()[number])
        return True

    try:
        # Drafts go first, so that one whose item is ticked too is not entered twice.
        for id in request.form_lists.get("draft", ()):
            agenda.put_on_agenda(request, parse_id(id), number)
        run_idempotent(request, work)
    except UserError as error:
        return board(request, error)
    return request.redirect(notice.BOARD.format(session=number))


def assign_on_paper(request: PageRequest) -> Response:
    """Assign all waiting drafts by a paper that the Standing Committee has made elsewhere."""
    number = get_session(request).number

    def work(tx: Change) -> bool:
        awaiting = notice.awaiting_notice(tx.connection, number)
        if request.form.get("seen") != str(len(awaiting)):
            raise UserError("changed_meanwhile")
        if not (paper := read_remark(request, "paper")):
            raise UserError("draft_board.paper_needed")
        subject = notice.list_notices(tx.connection, number)[-1]
        withdraw_paper(tx, subject, say("draft_board.why_on_paper", paper=paper))
        for draft in awaiting:
            operations.assign(tx, draft, paper)
        follow_session(tx, number, request.site.sessions.outlines()[number])
        return True

    try:
        run_idempotent(request, work)
    except UserError as error:
        return board(request, error)
    return request.redirect(notice.BOARD.format(session=number))


def show(request: PageRequest) -> Response:
    sessions = request.site.sessions
    draft = get_draft(request.db, parse_id(request.path["id"]))
    row, session = draft.row, draft.row.session or 0
    outline = sessions.outlines().get(session)
    dues = load_dues(request.db, outline)
    revision = load_revisions(request.site, request.db, [draft]).get(row.id)
    next_notice = notice.list_notices(request.db, session)[-1] if outline else ""
    items = None
    if outline:
        items = {item.id for item in agenda_items(sessions.meeting(session, OPEN_SECONDS))}
    schedule = sessions.schedule()
    possible = (number for number in coming_sessions(schedule) if draft.may_join(schedule, number))
    target = session if outline else next(possible, None)
    may_change = request.user.may(ORGANIZERS)
    return render(
        request,
        "draft_board/draft.html",
        draft=draft,
        step=draft.step(items),
        outline=outline,
        dues=dues,
        revision=revision,
        board=notice.BOARD.format(session=target) if target else "",
        session_name=schedule.names[target] if target else "",
        dossier=item_path(session, row.item) if items and row.item in items else "",
        notice_path=paper_path(next_notice),
        may_change=may_change,
        actions=possible_actions(draft) if may_change else [],
        files=FILES.panel(request, row) if draft.title else None,
        open_steps=OPEN_STEPS,
        office_steps=OFFICE_STEPS,
        today=request.today,
    )
