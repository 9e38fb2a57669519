"""Writes a finding's paper and its submission to the council, and acts when they are issued.

Its paper goes to the act's issuer. The submission asks the council to annul or suspend the act.
"""

from collections.abc import Collection

from hub.web.requests import PageRequest
from office.casework.tasks.requests import withdraw_requests
from office.council.deadlines.calculator import load_deadlines
from office.decisions.library.permissions import READ
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.rights import actor_of, may
from office.kit.tabular.cells import format_value
from office.oversight.legal_review import agenda, operations
from office.oversight.legal_review.queries import (
    ANSWER_LIMIT,
    FINDING,
    STANDING_COMMITTEE,
    SUBMISSION,
    WRITE,
    Finding,
    cite,
    load_finding,
    request_key,
    say,
)
from office.oversight.legal_review.rules import FINISHED, Verdict
from office.papers.outgoing.issuers import get_issuer
from office.papers.outgoing.series import issuing_units
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork.drafts import PaperDraft
from office.papers.paperwork.secrecy import withhold_paper
from office.planning.agenda.links import linked_subjects


def finding_draft(request: PageRequest, key: str) -> PaperDraft | None:
    """Return the text and facts of a finding's paper, or None if the user may not read it."""
    finding = _find_readable(request, key)
    if finding is None:
        return None
    row, act = finding.row, finding.act
    reviewer = get_issuer(request.db, row.reviewer, request.site.council())
    limit = load_deadlines(request.db).due(ANSWER_LIMIT, row.day).rule
    by_standing = row.reviewer == STANDING_COMMITTEE
    facts = [
        say("paper_basis", article=32 if by_standing else 35),
        say("paper_opening", reviewer=reviewer.name, act=cite(act), title=act.title.rstrip(".")),
        say(f"paper_{row.verdict}"),
        *_details(finding),
    ]
    period = say("working_days" if limit.working else "days", count=limit.days)
    closing = say("paper_answer", issuer=act.issuer, reviewer=reviewer.name, period=period)
    return PaperDraft(
        type="conclusion",
        title=say("paper_title", act=cite(act)),
        issuer=row.reviewer,
        facts="\n".join(facts),
        text=closing if row.verdict == Verdict.UNLAWFUL else say("paper_for_information"),
        recipients=(act.issuer,) if by_standing else (act.issuer, say("standing_committee")),
        parent=(cite(act), act.path),
        may_edit=may(actor_of(request), WRITE, row),
        lacks="legal_review.is_closed" if row.closed else "",
    )


def submission_draft(request: PageRequest, key: str) -> PaperDraft | None:
    """Return the submission with the key `finding-session`, or None if the user may not read it.

    Law 121/2025, Art. 28: the council considers an act at its Standing Committee's request.
    """
    id, _, session = key.partition("-")
    finding = _find_readable(request, id)
    if finding is None or not session.isdecimal() or session != str(finding.session):
        return None
    act, council = finding.act, request.site.council()
    standing = issuing_units(request.db).get(STANDING_COMMITTEE)
    facts = [
        say("submission_to", council=council),
        say("submission_basis"),
        say("submission_opening", act=cite(act), title=act.title.rstrip(".")),
        *_details(finding),
    ]
    # Art. 29(1): it annuls a commune's resolution, but may also suspend a decision.
    proposal = say("propose_repeal" if act.kind == "resolution" else "propose_suspension")
    is_due = finding.state not in FINISHED and agenda.council_placement(request.site, finding)
    return PaperDraft(
        type="submission",
        title=say("submission_title", act=cite(act)),
        facts="\n".join(facts),
        text="\n".join((*_history_sentences(finding), proposal)),
        recipients=(say("delegates"), act.issuer),
        session=finding.session,
        parent=(cite(act), act.path),
        may_edit=may(actor_of(request), WRITE, {"unit": standing.id if standing else None}),
        lacks="" if is_due else "legal_review.not_on_agenda",
    )


def _find_readable(request: PageRequest, key: str) -> Finding | None:
    """Return the finding whose id is exactly this key, if the user may read the library."""
    if not request.user.may(READ.allowed):
        return None
    finding = load_finding(request.db, parse_id(key), request.today)
    return finding if finding and key == str(finding.row.id) else None


def _details(finding: Finding) -> list[str]:
    """Return a sentence each for the finding's passage, grounds and request, where it has them."""
    texts = {name: getattr(finding.row, name) for name in ("passage", "grounds", "request")}
    return [say(f"paper_{name}", words=words) for name, words in texts.items() if words]


def _history_sentences(finding: Finding) -> list[str]:
    edition, owed = finding.edition, finding.owed
    if not (edition and owed):
        return []
    days = {"day": format_value(edition.day), "due": format_value(owed.task.due)}
    asked = say("submission_asked", number=edition.notation, body=owed.task.body, **days)
    if owed.report is None:
        return [asked, say("submission_unanswered")]
    answered = say("submission_answered", day=format_value(owed.report.day), words=owed.report.text)
    verdict = owed.report.verdict and say("submission_verdict", words=owed.report.verdict)
    return [asked, answered, verdict]


def issued(tx: Change, paper: OutgoingPaper) -> None:
    """Ask for the answer to an issued finding, or file an issued submission."""
    if paper.subject.startswith(f"{FINDING}:"):
        operations.request_answer(tx, paper)
    elif paper.subject.startswith(f"{SUBMISSION}:"):
        agenda.file_submission(tx, paper)


def annulled(tx: Change, paper: OutgoingPaper) -> None:
    """Withdraw the task of an annulled finding, or the filed copies of an annulled submission."""
    if paper.subject.startswith(f"{FINDING}:"):
        withdraw_requests(tx, [request_key(paper)], paper.reason)
    elif paper.subject.startswith(f"{SUBMISSION}:"):
        agenda.withdraw_submission(tx, paper)


def made_secret(tx: Change, session: int, items: Collection[str]) -> None:
    """Withhold the submission that put a finding before the council under one of these items."""
    for subject in linked_subjects(tx.connection, session, items, f"{SUBMISSION}:"):
        withhold_paper(tx, f"{subject}-{session}")
