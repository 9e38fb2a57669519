"""Decides on proposals, and carries an adopted round over to the supervisions.

Only a thematic activity gets a supervision of its own.
"""

import re
from datetime import date
from typing import Any, TypedDict, Unpack

from sqlalchemy import Connection, select

from hub.clock import localtime
from hub.errors import UserError
from office.kit.changes import Change
from office.kit.council.workspace_sql import in_workspace
from office.kit.database.records import fetch_all
from office.kit.derived_columns import empty_text_values
from office.kit.notices import notify
from office.kit.rights.tables import Unit
from office.kit.subjects import Subject
from office.kit.tabular.words import normalize_text
from office.kit.unit_merge import reassign_rows
from office.oversight.supervision import hooks
from office.oversight.supervision import store as supervision_store
from office.oversight.supervision.amending import set_bodies
from office.oversight.supervision.forms import names_in
from office.oversight.supervision.overseers import put_in_charge
from office.oversight.supervision.permissions import delegation_of
from office.oversight.supervision.rules import COUNCIL, DELEGATE
from office.oversight.supervision.tables import Supervision, supervisions
from office.oversight.supervision.year import store
from office.oversight.supervision.year.rules import THEMATIC, Action, Activity, State
from office.oversight.supervision.year.store import Programme
from office.oversight.supervision.year.tables import (
    ProgrammeDecision,
    ProgrammeProposal,
    decisions,
    proposals,
)
from office.papers.outgoing.operations import active_edition
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork.drafts import say
from office.planning.agenda.links import forget_links, item_column

MOST_UNDECIDED = 50  # of one person, in one programme


class ProposalColumns(TypedDict, total=False):
    action: str
    state: str
    round: int | None
    target: int
    supervision: int
    proposer: str
    person: str
    received_on: date
    activity: str
    title: str
    scope: str
    reason: str
    bodies: str
    kind: str
    overseer: str
    unit: int | None
    first_day: date
    last_day: date


class DecisionColumns(TypedDict, total=False):
    notation: str
    day: date | None
    outgoing: int | None
    filed: str


def is_locked(connection: Connection, programme: Programme) -> bool:
    """Return whether the open round's paper is being signed, so that the round cannot change.

    The council's own programme is never locked: it may still amend what is submitted to it.
    """
    subject = programme.subject("programme", programme.round)
    signing = active_edition(connection, subject) is not None
    return signing and not programme.is_for_council(programme.round)


def check_unlocked(connection: Connection, programme: Programme) -> None:
    if is_locked(connection, programme):
        raise UserError("year.locked")


def propose(tx: Change, programme: Programme, **values: Unpack[ProposalColumns]) -> int:
    if sum(proposal.owner == tx.by.actor for proposal in programme.undecided) >= MOST_UNDECIDED:
        raise UserError("year.too_many", count=MOST_UNDECIDED)
    usual = {
        "year": programme.year,
        "programme": programme.body.key,
        "action": Action.ADD,
        "activity": THEMATIC,
        "state": State.PROPOSED,
        "owner": tx.by.actor,
        "received_on": localtime(tx.now).date(),
    }
    return int(tx.insert(proposals, **{**empty_text_values(proposals), **usual, **values}))


def change_activity(
    tx: Change,
    programme: Programme,
    activity: Activity,
    *,
    action: str,
    first_day: date,
    last_day: date,
    reason: str,
) -> int:
    """Propose to move or drop an adopted activity in the next round, and return the proposal's id.

    The proposal is accepted at once, and replaces any earlier one for that activity in this round.
    """
    check_unlocked(tx.connection, programme)
    if not programme.round:
        raise UserError("year.adopt_first")
    for earlier in programme.pending:
        if earlier.target == activity.proposal.id:
            tx.delete(proposals, earlier.id)
    return propose(
        tx,
        programme,
        target=activity.proposal.id,
        action=action,
        first_day=first_day,
        last_day=last_day,
        reason=reason,
        state=State.ACCEPTED,
        round=programme.round,
    )


def accept(tx: Change, programme: Programme, proposal: ProgrammeProposal) -> None:
    """Put a proposal into the open round. A delegate's own takes effect at once."""
    check_unlocked(tx.connection, programme)
    tx.update(proposals, proposal.id, state=State.ACCEPTED, round=programme.round, remark="")
    if programme.body.kind == DELEGATE:
        _sync_supervision(
            tx, Activity(proposal, proposal.first_day, proposal.last_day), tx.by.actor
        )


def set_aside(
    tx: Change, programme: Programme, proposal: ProgrammeProposal, state: State, remark: str = ""
) -> None:
    """Decline or withdraw a proposal, notify its author, and close its supervision if any."""
    if proposal.state == State.ACCEPTED:
        check_unlocked(tx.connection, programme)
    tx.update(proposals, proposal.id, state=state, round=None, remark=remark)
    if proposal.owner != tx.by.actor and proposal.action == Action.ADD:
        link = store.OWN if proposal.person == proposal.owner else programme.path
        words: dict[str, Any] = {"title": proposal.title, "reason": remark}
        notify(tx.connection, proposal.owner, "year.notice_declined", tx.now, link=link, **words)
    # Its paper may have been annulled after it had taken effect.
    if proposal.supervision:
        _close(tx, proposal.supervision, remark or say("year.state_withdrawn"))


def set_decision(
    tx: Change, programme: Programme, number: int, **values: Unpack[DecisionColumns]
) -> None:
    if decision := programme.decisions.get(number):
        tx.update(decisions, decision.id, **values)
    else:
        own = {"year": programme.year, "programme": programme.body.key, "round": number}
        tx.insert(decisions, **{"notation": "", **values, **own})


def adopt(
    tx: Change,
    programme: Programme,
    number: int,
    notation: str,
    day: date,
    paper: OutgoingPaper | None,
) -> None:
    """Record the paper that adopts a round, and open, move or close its supervisions."""
    set_decision(
        tx, programme, number, notation=notation, day=day, outgoing=paper.id if paper else None
    )
    activities = store.load_programmes(tx.connection, programme.year)[programme.body.key].lines
    for proposal in programme.in_round(number):
        if activity := activities.get(proposal.target or proposal.id):
            _sync_supervision(tx, activity, paper.owner if paper else tx.by.actor)


def take_back(tx: Change, decision: ProgrammeDecision) -> None:
    """Clear a round's adoption, and undo it in its supervisions.

    Those of round 0 that have begun go on, since its paper is usually annulled to be issued again.
    """
    tx.update(decisions, decision.id, notation="", day=None, outgoing=None)
    programme = store.load_programmes(tx.connection, decision.year)[decision.programme]
    if decision.round:  # it is reported anew
        forget_links(tx.connection, programme.agenda_subject(decision.round))
    for proposal in programme.in_round(decision.round):
        id = proposal.supervision
        if id and (decision.round or not _has_begun(tx.connection, id)):
            _close(tx, id, say("year.why_annulled", number=decision.notation))
        elif not id and (activity := programme.activity_changed_by(proposal)):
            _sync_supervision(tx, activity, tx.by.actor)


def _sync_supervision(tx: Change, activity: Activity, owner: str) -> None:
    """Open, move, close or reopen an activity's supervision, to agree with the activity."""
    proposal = activity.proposal
    if proposal.activity != THEMATIC:
        return
    id = (
        proposal.supervision
        or _entered_already(tx.connection, proposal)
        or _open_supervision(tx, proposal, owner)
    )
    if id != proposal.supervision:
        tx.update(proposals, proposal.id, supervision=id)
    if activity.dropped:
        _close(tx, id, activity.dropped)
        return
    current = supervision_store.load_supervision(tx.connection, id)
    if current.closed_on:
        if not current.remark.startswith(say("year.why_dropped", reason="")):
            return
        tx.update(supervisions, id, closed_on=None, remark="")
        hooks.ask_again(tx, id, current.remark)
    values = {"first_day": activity.first_day, "last_day": activity.last_day}
    if current.report_due and not activity.first_day <= current.report_due <= activity.last_day:
        values["report_due"] = activity.last_day
    tx.update(supervisions, id, **values)


def _entered_already(connection: Connection, proposal: ProgrammeProposal) -> int | None:
    """Return the id of the same body's supervision with that title and year, or None.

    One that already belongs to an activity does not count.
    """
    taken = select(proposals.c.supervision).where(proposals.c.supervision.is_not(None))
    query = select(supervisions).filter_by(kind=proposal.kind, overseer=proposal.overseer)
    query = query.where(in_workspace(supervisions), supervisions.c.id.not_in(taken))
    for found in fetch_all(connection, Supervision, query):
        same = normalize_text(found.title) == normalize_text(proposal.title)
        if same and found.first_day.year == proposal.year:
            return found.id
    return None


def _open_supervision(tx: Change, proposal: ProgrammeProposal, owner: str) -> int:
    copied = ("title", "scope", "kind", "overseer", "unit", "first_day", "last_day")
    values = {name: getattr(proposal, name) for name in copied}
    id = int(tx.insert(supervisions, **values, owner=owner, basis="", remark=""))
    set_bodies(tx, id, names_in(proposal.bodies))
    if proposal.kind == DELEGATE:
        put_in_charge(tx, id, proposal.person, proposal.overseer)
    return id


def correct_supervision(tx: Change, proposal: ProgrammeProposal) -> None:
    """Correct the supervision that an annulled paper opened, unless it has papers by now."""
    id = proposal.supervision
    if id and not _has_papers(tx.connection, id):
        copied = ("title", "scope", "kind", "overseer", "unit")
        tx.update(supervisions, id, **{name: getattr(proposal, name) for name in copied})
        set_bodies(tx, id, names_in(proposal.bodies))


def _has_begun(connection: Connection, id: int) -> bool:
    """Return whether a supervision has a delegation or a paper."""
    return bool(delegation_of(connection, id)) or _has_papers(connection, id)


def _has_papers(connection: Connection, id: int) -> bool:
    """Return whether any paper of a supervision is submitted, numbered or being written."""
    papers = supervision_store.papers_of(connection, id)
    return bool(papers or supervision_store.written_kinds(connection, id))


def _close(tx: Change, id: int, reason: str) -> None:
    """Close the supervision of a dropped activity, and cancel the reports that it is owed."""
    hooks.close(tx, id, say("year.why_dropped", reason=reason))


def names_programme(title: str, year: int) -> bool:
    """Whether a title is that of the council's resolution on a year's programme."""
    words = normalize_text(title)
    named = re.search(rf"chuong trinh (hoat dong )?giam sat\b.*\b{year}\b", words)
    return bool(named) and not re.search("to trinh|bao cao|dieu chinh", words)


def issued(tx: Change, paper: OutgoingPaper) -> None:
    """Adopt the round of a programme for which this paper, or this resolution, was issued."""
    subject = Subject.parse(paper.subject)
    if subject.kind == "programme" and (found := store.find_round(tx.connection, subject.key)):
        programme, number = found
        if not programme.is_for_council(number):
            _adopt_by(tx, programme, number, paper)
    elif subject.kind == "resolution":
        waiting = select(decisions).where(decisions.c.filed.is_not(None)).filter_by(day=None)
        session, item = subject.part_key
        for decision in fetch_all(tx.connection, ProgrammeDecision, waiting):
            programme = store.load_programmes(tx.connection, decision.year)[COUNCIL]
            placed = tx.connection.scalar(select(item_column(programme.agenda_subject(0), session)))
            # The vote may have had an item of its own.
            if placed and (placed == item or names_programme(paper.title, decision.year)):
                _adopt_by(tx, programme, 0, paper)


def _adopt_by(tx: Change, programme: Programme, number: int, paper: OutgoingPaper) -> None:
    assert paper.day is not None  # an issued paper is dated
    adopt(tx, programme, number, paper.notation, paper.day, paper)


def annulled(tx: Change, paper: OutgoingPaper) -> None:
    query = select(decisions).filter_by(outgoing=paper.id)
    for decision in fetch_all(tx.connection, ProgrammeDecision, query):
        take_back(tx, decision)


def merged(tx: Change, old: Unit, heir: Unit) -> dict[str, int]:
    """Hand a merged unit's proposals to its heir. An adopted programme keeps its body's name."""
    lead = {"unit": heir.id, "overseer": heir.name}
    unopened = proposals.c.unit == old.id, proposals.c.supervision.is_(None)
    count = reassign_rows(tx, proposals, lead, *unopened)
    adopted = select(decisions.c.id).where(
        decisions.c.day.is_not(None),
        *(decisions.c[name] == proposals.c[name] for name in ("year", "programme", "round")),
    )
    waiting = proposals.c.programme == str(old.id), proposals.c.action == Action.ADD
    undecided = proposals.c.state.in_((State.PROPOSED, State.ACCEPTED)), ~adopted.exists()
    again = {"programme": str(heir.id), "state": State.PROPOSED, "round": None}
    reassign_rows(tx, proposals, again, *waiting, *undecided)
    return {"year.moved_proposals": count}
