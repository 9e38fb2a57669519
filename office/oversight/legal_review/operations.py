"""Records and ends a finding, and gives the issuer its task when the paper is issued."""

from datetime import date

from msgspec import Struct, structs
from sqlalchemy import Connection, select

from hub.catalogue import LANGUAGES, text
from hub.clock import localtime
from hub.errors import UserError
from office.casework.tasks.operations import NewTask
from office.casework.tasks.requests import request_origin, request_work, withdraw_requests
from office.council.deadlines.calculator import Deadlines
from office.decisions.record.life.issuers import territory_key
from office.decisions.record.life.names import issuer_key
from office.decisions.record.life.tables import entered
from office.kit.changes import Change
from office.kit.database.records import fetch_all
from office.kit.rights.bodies import Body
from office.kit.rights.tables import Unit, unit
from office.kit.subjects import Subject
from office.kit.tabular.cells import format_value
from office.kit.unit_merge import select_rows
from office.oversight.legal_review.queries import (
    ANSWER_LIMIT,
    FINDING,
    IN_PROGRESS,
    STANDING,
    Finding,
    cite,
    load_finding,
    request_key,
    say,
)
from office.oversight.legal_review.rules import Verdict
from office.oversight.legal_review.tables import findings
from office.papers.outgoing.operations import active_edition
from office.papers.outgoing.series import issuing_units
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork.store import withdraw_paper


class FindingText(Struct, frozen=True, kw_only=True):
    reviewer: str
    verdict: str
    passage: str
    grounds: str
    request: str


def save_finding(tx: Change, act: int, typed: FindingText, id: int = 0) -> int:
    """Add a finding, or correct the one with this `id`. An act has one in progress at most."""
    others = select(findings.c.id).filter_by(act=act).where(findings.c.id != id)
    if tx.connection.scalar(others.where(IN_PROGRESS)):
        raise UserError("legal_review.in_progress")
    same = others.where(STANDING).filter_by(reviewer=typed.reviewer, verdict=Verdict.LAWFUL)
    if typed.verdict == Verdict.LAWFUL and tx.connection.scalar(same):
        raise UserError("legal_review.recorded_already")
    reviewer = issuing_units(tx.connection).get(typed.reviewer)
    values = {**structs.asdict(typed), "unit": reviewer.id if reviewer else None}
    if id:
        tx.update(findings, id, **values)
        return id
    day = localtime(tx.now).date()
    return int(tx.insert(findings, **values, act=act, owner=tx.by.actor, day=day))


def close_finding(tx: Change, finding: Finding, reason: str) -> None:
    """Close a finding, and withdraw its unissued papers and its task.

    An issued paper stays issued, since only the register annuls it.
    """
    if finding.row.closed:
        raise UserError("legal_review.is_closed")
    tx.update(findings, finding.row.id, closed=reason)
    for subject in (finding.subject, finding.submission):
        withdraw_paper(tx, subject, reason)
    if finding.edition:
        withdraw_requests(tx, [request_key(finding.edition)], reason)


def request_answer(tx: Change, paper: OutgoingPaper) -> None:
    """Give an act's issuer the task of answering an issued finding of unlawfulness.

    The time limit runs from receipt, and the issuer receives the task today.
    """
    today = localtime(tx.now).date()
    finding = load_finding(tx.connection, Subject.parse(paper.subject).id, today)
    if finding is None or finding.row.closed or finding.row.verdict == Verdict.LAWFUL:
        return
    due = Deadlines(tx.connection).due(ANSWER_LIMIT, today)
    key = "giving.by_working_days" if due.rule.working else "giving.by_days"
    counted = {"count": due.rule.days, "day": format_value(today), "basis": due.rule.basis}
    task = NewTask(
        title=say("task", act=cite(finding.act)),
        lead=_answering_body(tx.connection, finding.act.issuer, today),
        due=due.day,
        due_basis=text(LANGUAGES[0], key, **counted),
    )
    source = say("task_source", number=paper.notation)
    origin = request_origin(request_key(paper), source, finding.act.path, finding.row.request)
    request_work(tx, origin, task, owner=finding.row.owner, paper=paper.id)


def _answering_body(connection: Connection, issuer: str, today: date) -> Body:
    """Return the body that answers for an issuer.

    The People's Committee answers for its chair and its predecessors too.
    """
    current = unit.c.last_day.is_(None) | (unit.c.last_day >= today)
    units = fetch_all(connection, Unit, select(unit).where(current).order_by(unit.c.id))
    name = issuer_key(issuer)
    by_name = {issuer_key(body.name): body for body in units}
    found = by_name.get(name) or by_name.get(f"thuong truc {name}")
    if name.startswith("hoi dong") or " dac khu " in name:
        found = found or by_name.get(territory_key(issuer))
    else:
        found = next((body for body in units if body.kind == "peoples_committee"), found)
    return Body(found.name, found.id) if found else Body(issuer)


def refuse_removal(tx: Change) -> None:
    """Refuse a change that removes an act from the library while its finding is in progress."""
    touched = tx.touched.get(entered.name, {})
    if not all(touched.values()):  # else they are all new
        removed = select(findings.c.act).where(findings.c.act.not_in(select(entered.c.id)))
        if any(act in touched for act in tx.connection.scalars(removed.where(IN_PROGRESS)).all()):
            raise UserError("legal_review.act_in_review")


def hand_over(tx: Change, old: Unit, heir: Unit) -> dict[str, int]:
    """Hand a merged unit's findings in progress to its heir. A submitted paper keeps its issuer."""
    keys = {body.id: key for key, body in issuing_units(tx.connection).items()}
    rows = select_rows(tx, findings, findings.c.unit == old.id, IN_PROGRESS)
    for row in rows:
        is_submitted = active_edition(tx.connection, f"{FINDING}:{row.id}")
        reviewer = row.reviewer if is_submitted else keys.get(heir.id, row.reviewer)
        tx.update(findings, row.id, unit=heir.id, reviewer=reviewer)
    return {"legal_review.moved": len(rows)} if rows else {}
