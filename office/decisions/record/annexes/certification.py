"""Submits true extracts of the issued minutes for signature, and takes back outdated ones.

An extract's subject is `extract:SESSION:ITEM:VOTE:EDITION`; the last part identifies the minutes
and corrections that it quotes.
"""

import re
from collections.abc import Collection

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, select

from hub.auth.audit import ActingUser
from hub.catalogue import text
from hub.errors import UserError
from office.decisions.record.account import Account, Decision
from office.decisions.record.annexes.extracts import (
    SUBJECT,
    IssuedMinutes,
    extract_of,
    load_issued_minutes,
    places_of,
    subject_of,
)
from office.decisions.record.loader import account_in
from office.decisions.record.minutes.files import final_paragraphs
from office.kit.changes import Change, change
from office.kit.jobs import Job, JobKind, Outcome
from office.papers.outgoing.operations import State, active_edition, give_back
from office.papers.outgoing.recipients import addressees
from office.papers.outgoing.series import EXTRACT
from office.papers.outgoing.store import list_papers
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.paperwork.corrections import replacement_note
from office.papers.paperwork.secrecy import erase_papers
from office.papers.paperwork.signers import choose_signers
from office.papers.paperwork.store import load_editions
from office.papers.paperwork.submitting import submit_typeset, typesetting
from office.sessions.documents.operations import refuse_paper_item
from office.text.official.document import Official
from office.text.official.files import place_of

MINUTES = re.compile(r"minutes:(\d+)(:correction:\d+)?")  # a paper's subject


class SubmitArgs(Struct, frozen=True):
    session: int
    subjects: tuple[str, ...]
    link: str
    secretary: str = ""  # empty: the usual one
    recipients: tuple[str, ...] = ()


def of_session(session: int, item: str = "") -> ColumnElement[bool]:
    """Return the condition that a paper is an extract of a session, or of one of its items."""
    start = f"{SUBJECT}{session}:{item and f'{item}:'}"
    return outgoing.c.subject.startswith(start, autoescape=True)


def papers_of(
    connection: Connection, account: Account, source: IssuedMinutes
) -> dict[Decision, OutgoingPaper]:
    """Return, by decision, the latest submitted extract that quotes the current minutes."""
    last = {paper.subject: paper for paper in list_papers(connection, of_session(account.session))}
    named = {
        decision: subject_of(source, decision) for decision in account.decisions if source.paper
    }
    return {decision: last[subject] for decision, subject in named.items() if subject in last}


def take_back(tx: Change, session: int) -> None:
    """Send back a session's unissued extracts, because the minutes that they quote changed."""
    waiting = outgoing.c.state.in_((State.SIGNING, State.SIGNED))
    query = select(outgoing.c.id).where(of_session(session), waiting)
    for paper in tx.connection.scalars(query).all():
        give_back(tx, paper, text("vi", "annexes.extract_again"))


def on_annul(tx: Change, paper: OutgoingPaper) -> None:
    """Send back the unissued extracts of annulled minutes, and refuse while one has a number."""
    if not (match := MINUTES.fullmatch(paper.subject)):
        return
    session, name = int(match[1]), paper.notation if match[2] else str(paper.id)
    numbered = outgoing.c.state.in_((State.NUMBERED, State.ISSUED))
    quoting = [
        extract.notation
        for extract in list_papers(tx.connection, of_session(session), numbered)
        if name in extract.subject.rpartition(":")[2].split("+")
    ]
    if quoting:
        raise UserError("annexes.annul_extracts_first", numbers=", ".join(quoting))
    take_back(tx, session)


def forget(tx: Change, session: int, items: Collection[str]) -> None:
    """Erase the extracts of items that were marked as state secrets."""
    for item in items:
        query = select(outgoing.c.subject).where(of_session(session, item))
        if subjects := set(tx.connection.scalars(query)):
            erase_papers(tx, subjects)


def _submit_all(job: Job[SubmitArgs]) -> Outcome:
    session = job.args.session
    with job.office.connect() as connection:
        source = load_issued_minutes(connection, session)
    if source.paper is None:
        raise UserError("annexes.not_issued")
    account = account_in(job.settings, job.office, session)
    lines = final_paragraphs(job.settings, job.office, session, account)
    wanted = [
        entry for entry in account.decisions if subject_of(source, entry) in job.args.subjects
    ]
    for done, decision in enumerate(wanted):
        job.progress(done, len(wanted))
        paper = extract_of(account, decision, lines, source, job.settings.language)
        _submit(job, account, source, decision, _completed(job, account, source, decision, paper))
    return Outcome("annexes.submitted", {"count": len(wanted)}, link=job.args.link)


def _completed(
    job: Job[SubmitArgs],
    account: Account,
    source: IssuedMinutes,
    decision: Decision,
    paper: Official,
) -> Official:
    """Return an extract with its chosen signer and recipients, and a note on any it replaces."""
    places = places_of(account, source, paper.language)
    signers = choose_signers(places, {"secretary": job.args.secretary})
    if not signers[0].person:
        raise UserError("minutes.no_secretary")
    names, kept_by = addressees(job.args.recipients)
    kept = text(paper.language, "annexes.extract_kept")
    same = of_session(account.session, f"{decision.item}:{decision.vote}")
    with job.office.connect() as connection:
        earlier = load_editions(connection, same, outgoing.c.notation != "")
    note = replacement_note(earlier[-1] if earlier else None, paper.blocks)
    return replace(
        paper,
        blocks=(*paper.blocks, *note),
        signers=signers,
        recipients=job.args.recipients if kept_by else (*names, kept),
        place=place_of(paper.council),
        numbered=True,
    )


def _submit(
    job: Job[SubmitArgs],
    account: Account,
    source: IssuedMinutes,
    decision: Decision,
    paper: Official,
) -> None:
    """Typeset an extract and submit it, unless that is done. Refuse if the minutes changed."""
    number, item = source.paper and source.paper.notation, account.items[decision.item]
    title = text(paper.language, "annexes.extract_name", number=number, title=item.title)
    subject, session = subject_of(source, decision), account.session
    with (
        typesetting(job.office, job.settings, paper, EXTRACT) as files,
        change(job.office, ActingUser(job.owner or "", ""), job.now) as tx,
    ):
        job.require_lease(tx.connection)
        refuse_paper_item(tx, session, decision.item)
        now = load_issued_minutes(tx.connection, session)
        if now.paper is None or subject_of(now, decision) != subject:
            raise UserError("changed_meanwhile")
        if not active_edition(tx.connection, subject):
            link, head = job.args.link, account.export.head.digest
            submit_typeset(tx, files, subject, link, session=session, head=head, title=title)


SUBMIT = JobKind("annexes.submitting", _submit_all, args=SubmitArgs)
