"""The Standing Committee's notice that assigns a committee to appraise each draft.

Drafts that come later get a further notice. A notice's subject is its key in the register of
outgoing papers, such as `appraisers:12-3` for the third of session 12.
"""

from collections.abc import Iterable

from sqlalchemy import Connection, select

from hub.web.requests import PageRequest
from office.decisions.record.life.rules import DraftState
from office.decisions.record.life.tables import drafts
from office.kit.changes import Change
from office.kit.formats import parse_id
from office.kit.roles import ORGANIZERS
from office.kit.slice import SESSION
from office.kit.subjects import Subject
from office.oversight.draft_board import operations
from office.oversight.draft_board.follow import follow_soon
from office.oversight.draft_board.queries import (
    IS_OPEN,
    BoardDraft,
    load_drafts,
    load_dues,
    opening_of,
)
from office.oversight.draft_board.rules import Step
from office.papers.outgoing.operations import State
from office.papers.outgoing.series import NOTICE
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.papers.paperwork.drafts import PaperDraft as Paper
from office.papers.paperwork.drafts import say
from office.papers.paperwork.paper import load_paper
from office.papers.paperwork.secrecy import withhold_paper
from office.papers.paperwork.session_names import full_name
from office.papers.paperwork.store import Edition, last_editions, stored_text, with_corrections
from office.papers.paperwork.tables import texts
from office.text.official.prose import CELLS

BOARD = f"{SESSION}/drafts"
PAPER = "appraisers"


def list_notices(connection: Connection, session: int) -> list[str]:
    """Return the subjects of the issued notices, and last that of the next one."""
    start = f"{PAPER}:{session}-"
    query = select(outgoing.c.subject).where(outgoing.c.subject.startswith(start))
    issued = connection.scalars(query.filter_by(state=State.ISSUED))
    serials = sorted(int(subject.removeprefix(start)) for subject in issued)
    return [f"{start}{serial}" for serial in (*serials, max(serials, default=0) + 1)]


def awaiting_notice(connection: Connection, session: int) -> list[BoardDraft]:
    """Return a session's drafts that have an item and a committee, but no assignment yet."""
    found = load_drafts(connection, IS_OPEN & (drafts.c.session == session))
    return [
        draft
        for draft in found
        if draft.step() in (Step.NOTICE, Step.ACCEPT)
        and draft.row.item
        and draft.row.committee
        and not draft.row.assigned_by
    ]


def _session_in(key: str) -> int:
    """Return the session in a notice's key, such as `12-3` for the third notice of session 12."""
    return parse_id(key.partition("-")[0])


def load_notice(request: PageRequest, key: str) -> Paper | None:
    """Return the text and facts of an existing notice or of the next one, and else None."""
    session, subject = _session_in(key), f"{PAPER}:{key}"
    outline = request.site.sessions.outlines().get(session)
    edition = last_editions(request.db, [subject]).get(subject)
    is_next = subject == list_notices(request.db, session)[-1]
    if outline is None or not (edition or is_next):
        return None
    if edition and not is_next:
        listed = load_drafts(request.db, drafts.c.notice == edition.id)
        dropped = _dropped_lines(request.db, subject, session, listed)
    else:
        listed, dropped = awaiting_notice(request.db, session), []
    dues = load_dues(request.db, outline)
    name, opening = outline.session.name, opening_of(outline)
    assignments = [
        say(
            "draft_board.notice_intro", session=name, day=f"{opening:%d/%m/%Y}" if opening else "…"
        ),
        say("draft_board.notice_heads"),
        *(f"{number}{CELLS}{_row(draft)}" for number, draft in enumerate(listed, 1)),
    ]
    lines = [say("draft_board.notice_basis"), *(assignments if listed else ()), *dropped]
    days = {duty.value: f"{max(due.day, request.today):%d/%m/%Y}" for duty, due in dues.items()}
    bodies = [draft.row.committee for draft in listed] + [draft.row.submitter for draft in listed]
    lacks = "" if listed else "draft_board.lacks_drafts"
    return Paper(
        type=NOTICE,
        title=say("draft_board.notice_title", session=full_name(outline.session)),
        facts="\n".join(lines),
        text=say("draft_board.notice_text", **days) if days and listed else "",
        recipients=tuple(dict.fromkeys(bodies)),
        session=session,
        parent=(name, BOARD.format(session=session)),
        may_edit=request.user.may(ORGANIZERS),
        lacks=lacks if opening else "draft_board.undated",
    )


def _dropped_lines(
    connection: Connection, subject: str, session: int, listed: list[BoardDraft]
) -> list[str]:
    """Return a sentence for each draft that an issued notice named and no longer assigns."""
    subjects = with_corrections(connection, [subject])
    signed = "".join(stored_text(connection, edition).submitted_facts for edition in subjects)
    kept, lines = {draft.name for draft in listed}, {}
    for draft in load_drafts(
        connection, (drafts.c.session == session) | (drafts.c.former_item != "")
    ):
        if draft.name not in kept and f"{CELLS}{_cell(draft.name)}{CELLS}" in signed:
            why = "reassigned" if draft.row.session == session else "postponed"
            why = "withdrawn" if draft.row.state == DraftState.WITHDRAWN else why
            lines[draft.name] = say(f"draft_board.notice_{why}", name=_cell(draft.name))
    return list(lines.values())


def any_outdated(request: PageRequest, editions: Iterable[Edition]) -> bool:
    """Return whether the opening or the drafts have changed since one of these notices was
    submitted.
    """
    papers = (load_paper(request, edition.current.subject) for edition in editions)
    return any(paper and paper.locked and paper.outdated for paper in papers)


def _row(draft: BoardDraft) -> str:
    return CELLS.join(map(_cell, (draft.name, draft.row.submitter, draft.row.committee)))


def _cell(words: str) -> str:
    """Return text that is safe in a table's cell: on one line, and without bars."""
    return " ".join(words.replace("|", "/").split())


def withhold_notices(tx: Change, draft: BoardDraft) -> None:
    """Withhold every notice that may name a draft which has become secret.

    Its own notice and the next one may have an earlier title. Any other has the present one.
    """
    row, connection = draft.row, tx.connection
    naming = select(texts.c.subject).where(
        texts.c.subject.startswith(f"{PAPER}:"),
        texts.c.submitted_facts.contains(f"{CELLS}{_cell(draft.name)}{CELLS}", autoescape=True),
    )
    subjects = set(connection.scalars(naming))
    subjects.update(connection.scalars(select(outgoing.c.subject).filter_by(id=row.notice)))
    if row.session and not row.assigned_by:
        subjects.add(list_notices(connection, row.session)[-1])
    for subject in subjects:
        withhold_paper(tx, subject)


def note_issue(tx: Change, paper: OutgoingPaper) -> None:
    """Assign the drafts that an issued notice lists.

    One that was added or changed after the signer saw it stays unassigned.
    """
    session = _session_in(Subject.parse(paper.subject).key)
    facts = stored_text(tx.connection, paper.subject).submitted_facts
    signed = {line.partition(CELLS)[2] for line in facts.splitlines()}
    for draft in awaiting_notice(tx.connection, session):
        if _row(draft) in signed:
            operations.assign(tx, draft, paper.notation, paper.id)
    follow_soon(tx.connection)


def note_annulment(tx: Change, paper: OutgoingPaper) -> None:
    """Mark the drafts of an annulled notice as unassigned.

    Their tasks stay, since a notice is mostly annulled to be issued again.
    """
    for id in tx.connection.scalars(select(drafts.c.id).filter_by(notice=paper.id)).all():
        tx.update(drafts, id, **operations.UNASSIGNED)
