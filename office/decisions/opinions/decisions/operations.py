"""The steps of a written decision: a vote that a committee (the body) takes without meeting.

Callers check rights. No step goes through `run_idempotent`, because its author could then undo it.
"""

from collections.abc import Mapping

from msgspec import to_builtins
from msgspec.structs import asdict

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.kinds import Choice
from hub.meeting.state.host_state import Body
from office.decisions.opinions.decisions import queries
from office.decisions.opinions.decisions.queries import FILES
from office.decisions.opinions.decisions.rules import (
    TYPED_FIELDS,
    Decision,
    Stage,
    count,
    silent_members,
)
from office.decisions.opinions.decisions.tables import ballots, decisions
from office.kit.changes import Change
from office.kit.files.tables import attachments
from office.kit.notices import notify
from office.kit.notices.withdrawal import delete_notices
from office.papers.outgoing.operations import active_edition
from office.papers.paperwork.store import withdraw_paper
from office.sessions.meetings.queries import member_titles
from office.sessions.members.rules import Delegate


def send(tx: Change, decision: Decision, body: Body, names: Mapping[str, str]) -> None:
    """Open a draft for voting, and store its members and its rule as they are now.

    From then on, the question and the files cannot be changed.
    """
    decision.require(tx.now, Stage.DRAFT)
    if not body.members:
        raise UserError("decisions.nobody")
    if decision.deadline <= tx.now:
        raise UserError("opinions.deadline_past")
    titles = member_titles(tx.connection, [body], localtime(tx.now).date())
    roster = [
        Delegate(id=id, name=names.get(id, id), listed=names.get(id, id), group=titles[id])
        for id in body.members
    ]
    frozen = {"body": to_builtins(body), "roster": to_builtins(roster)}
    tx.update(decisions, decision.id, sent_at=tx.now, **frozen)


def delete_draft(tx: Change, decision: Decision) -> None:
    decision.require(tx.now, Stage.DRAFT)
    for file in FILES.of(tx.connection, [decision.id]):
        tx.delete(attachments, file.id)
    tx.delete(decisions, decision.id)


def cast(
    tx: Change,
    decision: Decision,
    person: str,
    choice: Choice | None,
    remark: str,
    *,
    seen: int,
    received_at: int | None = None,
) -> None:
    """Add a member's own ballot or, if somebody else makes the change, their paper one.

    `seen` is the id of the decision's last ballot on the sender's page. A repeat changes nothing,
    and a late copy of an earlier submission cannot replace a newer ballot. A paper ballot can
    be entered until the result is declared, if `received_at` is before the deadline.
    """
    entered_by = "" if tx.by.actor == person else tx.by.actor
    history = queries.ballot_history(tx.connection, decision)
    last = next((ballot for ballot in reversed(history) if ballot.person == person), None)
    values = {
        "choice": choice,
        "remark": remark,
        "entered_by": entered_by,
        "received_at": received_at,
    }
    if last and values.items() <= asdict(last).items() and not decision.annulled_at:
        return
    decision.require(tx.now, Stage.OPEN, *([Stage.CLOSED] if entered_by else []))
    if last and entered_by and not last.entered_by:
        raise UserError("decisions.voted_in_person")
    if last and last.id > seen:
        raise UserError("decisions.ballot_changed")
    if choice is None and not (entered_by and last):
        raise UserError("decisions.choose_first")
    if entered_by and choice:
        decision.require_in_time(received_at, tx.now)
    tx.insert(ballots, decision=decision.id, person=person, at=tx.now, **values)
    if entered_by:
        notify(
            tx.connection,
            person,
            "decisions.notice_paper",
            tx.now,
            link=decision.own_path,
            due=localtime(tx.now).date(),  # mailed at once, while the member can still correct it
        )


def declare(tx: Change, decision: Decision) -> None:
    """Count the ballots and store the result. Before the deadline, all must have voted."""
    decision.require(tx.now, Stage.OPEN, Stage.CLOSED)
    current = queries.current_ballots(tx.connection, decision)
    if decision.stage(tx.now) is Stage.OPEN and silent_members(decision, current):
        raise UserError("decisions.not_all_voted")
    result = count(decision, current)
    *_, subject = decision.papers(result).values()
    tx.update(
        decisions, decision.id, declared_at=tx.now, result=to_builtins(result), subject=subject
    )


def withdraw(tx: Change, decision: Decision, reason: str) -> None:
    """Withdraw an open decision.

    After the deadline the ballots are known, so their result must be declared, and then annulled.
    """
    decision.require(tx.now, Stage.OPEN)
    _void(tx, decision, reason)


def annul(tx: Change, decision: Decision, reason: str) -> None:
    """Annul a declared result and take back its papers. Refuse while one has a number."""
    decision.require(tx.now, Stage.DECLARED)
    for subject in decision.papers(decision.result).values():
        withdraw_paper(tx, subject, reason)
        if edition := active_edition(tx.connection, subject):
            raise UserError("decisions.paper_stands", number=edition.notation)
    _void(tx, decision, reason)


def _void(tx: Change, decision: Decision, reason: str) -> None:
    """End a decision. Nobody is asked to check a paper ballot any more."""
    tx.update(decisions, decision.id, annulled_at=tx.now, reason=reason)
    delete_notices(tx.connection, decision.own_path)


def repeat(tx: Change, decision: Decision) -> int:
    """Copy a withdrawn or annulled decision and its files into a new draft, and return its id."""
    decision.require(tx.now, Stage.WITHDRAWN, Stage.ANNULLED)
    copied = {name: getattr(decision, name) for name in TYPED_FIELDS}
    id: int = tx.insert(
        decisions, body=to_builtins(decision.body), deadline=decision.deadline, **copied
    )
    files = [(file.file, file.name) for file in FILES.of(tx.connection, [decision.id])]
    FILES.amend(tx, id, files, "")
    return id
