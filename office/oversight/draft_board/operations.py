"""Registers, decides, assigns, moves and withdraws a draft. The caller checks the rights.

Registering announces a planned draft; a normative one then needs the legal committee's advice and
the Standing Committee's decision. Assigning names the committee that appraises it.
"""

from datetime import date
from typing import Any, TypedDict, Unpack

from msgspec import Struct, structs
from sqlalchemy import Connection, select

from hub.clock import localtime
from hub.errors import UserError
from office.casework.tasks.operations import NewTask, reassign
from office.casework.tasks.requests import request_origin, request_work, withdraw_requests
from office.council.deadlines.calculator import Deadlines
from office.decisions.record.life.draft_items import DRAFT_ITEM, KEY
from office.decisions.record.life.rules import DraftState
from office.decisions.record.life.tables import drafts, entered
from office.decisions.record.resolutions.store import find_resolution
from office.kit.changes import Change
from office.kit.derived_columns import empty_text_values
from office.kit.rights.bodies import Body
from office.kit.tabular.words import normalize_text
from office.oversight.draft_board.queries import (
    IS_WANTED,
    BoardDraft,
    body_named,
    get_draft,
    list_committees,
)
from office.oversight.draft_board.rules import LIMITS, Duty, Kind, bare_title
from office.papers.paperwork.drafts import say
from office.planning.agenda.links import save_link
from office.sessions.documents.operations import refuse_paper_item

UNASSIGNED = {"notice": None, "assigned_by": "", "to_ask": False}


class Registration(Struct, frozen=True, kw_only=True):
    title: str
    kind: str
    submitter: str
    committee: str = ""
    registered_on: date | None = None
    registered_by: str = ""


class Decision(TypedDict, total=False):
    approved: bool
    decided_on: date
    decided_by: str


class DraftColumns(Decision, total=False):
    proposal: int
    title: str
    kind: str
    submitter: str
    committee: str
    registered_on: date | None
    registered_by: str


def list_proposals(connection: Connection) -> dict[int, str]:
    query = select(*entered.c["id", "title"]).filter_by(notation="", file_name="")
    return {row.id: row.title for row in connection.execute(query.order_by(entered.c.id))}


def add(
    tx: Change, session: int | None = None, item: str = "", **values: Unpack[DraftColumns]
) -> int:
    """Insert an open draft, link it to its item if it has a session, and return its id."""
    defaults = empty_text_values(drafts) | {"state": DraftState.OPEN, "owner": tx.by.actor}
    id = int(tx.insert(drafts, **{**defaults, **values}, session=session))
    if session:
        save_link(tx.connection, f"{KEY}{id}", session, item)
    return id


def register(tx: Change, typed: Registration, **decision: Unpack[Decision]) -> int:
    """Register a draft from its form, and return its id.

    A resolution also becomes a proposal in the library, unless one has its title already.
    """
    values = structs.asdict(typed)
    values["title"] = bare_title(typed.kind, typed.title)
    if typed.kind != Kind.REPORT:
        title, values["title"] = values["title"], ""
        proposals = list_proposals(tx.connection).items()
        same = (id for id, other in proposals if normalize_text(other) == normalize_text(title))
        proposal = next(same, None) or tx.insert(entered, title=title, notation="")
        if tx.connection.scalar(select(drafts.c.id).filter_by(proposal=proposal)):
            raise UserError("draft_board.registered_already")
        values["proposal"] = proposal
    values.update(decision)
    id = add(tx, **values)
    _ask_advice(tx, id)
    return id


def correct(tx: Change, draft: BoardDraft, typed: Registration) -> None:
    """Save a draft's corrected form.

    Another committee needs a new assignment, whereas another drafting body takes over the open
    task.
    """
    row, values = draft.row, structs.asdict(typed) | {"title": bare_title(typed.kind, typed.title)}
    if row.proposal:
        tx.update(entered, row.proposal, title=values.pop("title"))
    if typed.committee != row.committee:
        withdraw_requests(tx, [draft.key(Duty.APPRAISAL)], say("draft_board.why_reassigned"))
        values |= UNASSIGNED
    request = draft.owed[Duty.FILE].request
    if typed.submitter != row.submitter and request and request.is_open:
        reassign(tx, request.task.id, body_named(tx.connection, typed.submitter))
    tx.update(drafts, row.id, **values)
    _ask_advice(tx, row.id)


def ask(tx: Change, draft: BoardDraft, duty: Duty, lead: Body, due: date) -> None:
    title = say(f"draft_board.task_{duty}", name=draft.name)
    quote = say(f"draft_board.task_{duty}_about")
    origin = request_origin(draft.key(duty), draft.name, draft.path, quote)
    new = NewTask(title=title, lead=lead, due=due)
    request_work(tx, origin, new, owner=draft.row.owner, paper=draft.row.notice)


def _ask_advice(tx: Change, id: int) -> None:
    """Ask the legal committee for advice on a registration, or withdraw a request that is needless
    now.
    """
    draft, today = get_draft(tx.connection, id), localtime(tx.now).date()
    if not draft.needs_decision:
        withdraw_requests(tx, [draft.key(Duty.ADVICE)], say("draft_board.why_decided"))
    elif draft.row.state == DraftState.OPEN and not draft.owed[Duty.ADVICE].is_open:
        names = list_committees(tx.connection, today)
        legal = (name for name in names if "phap che" in normalize_text(name))
        lead = body_named(tx.connection, next(legal, say("draft_board.legal_committee")))
        ask(tx, draft, Duty.ADVICE, lead, Deadlines(tx.connection).due("draft_advice", today).day)


def decide(tx: Change, draft: BoardDraft, *, approved: bool, day: date, paper: str) -> None:
    state = DraftState.OPEN if approved else DraftState.REFUSED
    tx.update(
        drafts, draft.row.id, approved=approved, state=state, decided_on=day, decided_by=paper
    )
    withdraw_requests(tx, [draft.key(Duty.ADVICE)], say("draft_board.why_decided"))


def assign(tx: Change, draft: BoardDraft, number: str, notice: int | None = None) -> None:
    """Record the paper that assigns a draft's committee. The follow-up job then gives the tasks."""
    tx.update(drafts, draft.row.id, assigned_by=number, notice=notice, to_ask=True)


def move(tx: Change, draft: BoardDraft, session: int | None, item: str, reason: str) -> None:
    """Move a draft to another session or item, or off the agenda.

    In another session it must be assigned again, and its files are copied there.
    """
    row = draft.row
    values: dict[str, Any] = {"session": session, "state": DraftState.OPEN}
    if session and item:
        _check_item_is_free(tx, session, item, row.id)
        values["approved"] = True  # what is on an agenda is past its registration
        withdraw_requests(tx, [draft.key(Duty.ADVICE)], say("draft_board.why_decided"))
    if row.item and (session != row.session or not item):
        withdraw_requests(tx, [draft.key(duty) for duty in LIMITS], reason)
        values |= UNASSIGNED
        if not row.former_item:
            values |= {"former_session": row.session, "former_item": row.item}
    tx.update(drafts, row.id, **values)
    if session:
        save_link(tx.connection, draft.subject, session, item)


def _check_item_is_free(tx: Change, session: int, item: str, id: int) -> None:
    refuse_paper_item(tx, session, item)
    taken = select(drafts.c.id).filter_by(session=session).where(DRAFT_ITEM.in_([item]))
    if tx.connection.scalar(taken.where(IS_WANTED, drafts.c.id != id)):
        raise UserError("draft_board.item_taken")


def postpone(tx: Change, draft: BoardDraft, day: date, reason: str) -> None:
    """Take a draft out of its session, so that it waits for a later one."""
    _refuse_adopted(tx.connection, draft)
    move(tx, draft, None, "", say("draft_board.why_postponed", reason=reason))
    tx.update(drafts, draft.row.id, postponed_on=day, reason=reason)


def withdraw(tx: Change, draft: BoardDraft, reason: str) -> None:
    """Withdraw a draft and its tasks. Raise UserError if the council has adopted it."""
    _refuse_adopted(tx.connection, draft)
    withdraw_requests(tx, [draft.key(duty) for duty in Duty], reason)
    tx.update(drafts, draft.row.id, state=DraftState.WITHDRAWN, reason=reason, **UNASSIGNED)


def restore(tx: Change, draft: BoardDraft) -> None:
    """Undo a withdrawal or a refusal. The draft then waits for a place on an agenda."""
    move(tx, draft, None, "", "")
    undecided = {} if draft.row.approved else {"decided_on": None, "decided_by": ""}
    tx.update(drafts, draft.row.id, reason="", **undecided)
    _ask_advice(tx, draft.row.id)


def _refuse_adopted(connection: Connection, draft: BoardDraft) -> None:
    if draft.row.session is None:
        return
    resolution = find_resolution(connection, draft.row.session, draft.row.item)
    if resolution and resolution.basis:
        raise UserError("draft_board.adopted")
