"""Takes an unresolved finding to the Standing Committee's meeting and to the council's session.

It is escalated if the issuer's answer is overdue or unsatisfactory. The submission is the paper
that puts the finding before the council.
"""

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from sqlalchemy import Connection, select

from hub.errors import UserError
from hub.meeting.kinds import ItemKind
from hub.meeting.sitting.schedule import Timing
from hub.meeting.state.host_state import BodyKind, MeetingPurpose
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.kit.changes import Change, change
from office.kit.subjects import Subject
from office.oversight.legal_review.queries import (
    FINDING,
    IN_PROGRESS,
    SUBMISSION,
    Finding,
    cite,
    load_findings,
    say,
)
from office.oversight.legal_review.rules import ESCALATED, FINISHED, State
from office.oversight.legal_review.tables import findings
from office.papers.outgoing.series import title_of
from office.papers.outgoing.tables import OutgoingPaper
from office.papers.paperwork.store import withdraw_paper
from office.planning.agenda.links import (
    Placement,
    item_column,
    linked_sessions,
    placements,
    removable_placements,
)
from office.planning.agenda.operations import WHY_MOVED, Agenda, Matter
from office.sessions.documents import operations as dossier
from office.sessions.documents import rules as document_rules
from office.sessions.documents.filing import file_version
from office.sessions.documents.pipeline.queue import start_rendition
from office.sessions.documents.tables import documents, paper_items, renditions, versions

MINUTES = 15


class NextMeeting(NamedTuple):
    number: int
    name: str
    is_council: bool
    has_item: bool


def _matter(finding: Finding, *, is_council: bool) -> Matter:
    subject = finding.council_subject if is_council else finding.subject
    kind = ItemKind.SUBMISSION if is_council else ItemKind.OTHER
    return Matter(subject, say("agenda_item", act=cite(finding.act)), kind, minutes=MINUTES)


def placements_of(site: Site, found: Iterable[Finding]) -> list[Placement]:
    return placements(site, [subject for finding in found for subject in finding.agenda_subjects])


def next_meetings(site: Site, finding: Finding, placed: list[Placement]) -> list[NextMeeting]:
    """Return the Standing Committee's next meeting and the council's, if they are planned."""
    schedule = site.sessions.schedule()
    on_agenda_of = {
        placement.session for placement in placed if placement.subject in finding.agenda_subjects
    }
    found: dict[bool, NextMeeting] = {}
    for number in schedule.order:
        outline, is_council = schedule.outlines[number], number in schedule.plenary
        host = outline.host
        is_regular = host and not host.instant and host.purpose is not MeetingPurpose.HEARING
        of_standing = host and is_regular and host.bodies[0].kind is BodyKind.STANDING
        is_next = schedule.timing[number] <= Timing.UPCOMING and is_council not in found
        has_item = number in on_agenda_of
        if is_next and (is_council or of_standing) and (has_item or not outline.begun):
            found[is_council] = NextMeeting(number, outline.session.name, is_council, has_item)
    return sorted(found.values(), key=lambda meeting: meeting.is_council)


def council_placement(site: Site, finding: Finding) -> Placement | None:
    """Return the finding's item in its session, unless that was dropped or the session deleted."""
    placed = placements(site, [finding.council_subject])
    return next((placement for placement in placed if placement.session == finding.session), None)


def put_on_agenda(request: PageRequest, session: int, finding: Finding) -> None:
    """Put a finding before one of its next meetings. Another session needs a new submission."""
    meetings = next_meetings(request.site, finding, placements_of(request.site, [finding]))
    meeting = next((meeting for meeting in meetings if meeting.number == session), None)
    if finding.state not in ESCALATED or meeting is None:
        raise UserError("changed_meanwhile")
    agenda, matter = Agenda.of(request, session), _matter(finding, is_council=meeting.is_council)
    if not meeting.is_council:
        agenda.place(matter)
        return
    agenda.move(matter)
    with change(request.site.office, request.acting_user, request.now) as tx:
        linked = linked_sessions(tx.connection, [matter.subject])[matter.subject]
        for other in set(linked) - {session}:
            withdraw_paper(tx, f"{matter.subject}-{other}", WHY_MOVED)


def obsolete_items(connection: Connection, request: PageRequest) -> list[tuple[Finding, Placement]]:
    """Return the items of coming meetings whose finding has ended or lost its issued paper."""
    placed = removable_placements(request, f"{FINDING}:", f"{SUBMISSION}:")
    ids = {Subject.parse(placement.subject).id for placement in placed}
    found = load_findings(connection, findings.c.id.in_(ids), request.today) if ids else []
    owners = {subject: finding for finding in found for subject in finding.agenda_subjects}
    owned = [
        (owners[placement.subject], placement)
        for placement in placed
        if placement.subject in owners
    ]
    # In 0.3.0 an act's findings shared one item, which stays as long as one of them needs it.
    needed = {
        (placement.session, placement.item.id)
        for finding, placement in owned
        if finding.state not in (*FINISHED, State.DRAFT)
    }
    return [
        (finding, placement)
        for finding, placement in owned
        if (placement.session, placement.item.id) not in needed
    ]


def obsolete_items_of(
    connection: Connection, request: PageRequest, finding: Finding
) -> list[Placement]:
    found = obsolete_items(connection, request)
    return [placed for other, placed in found if other.row.id == finding.row.id]


def take_off_agenda(request: PageRequest, session: int, finding: Finding) -> None:
    obsolete = obsolete_items_of(request.db, request, finding)
    for placed in obsolete:
        if placed.session == session:
            Agenda.of(request, session).remove(placed.subject, say("why_removed"))


def agenda_start(request: PageRequest, bodies: Sequence[str]) -> list[Matter]:
    """Return the items to propose for a new meeting, if `bodies` include the Standing Committee.

    They are the escalated findings that are on neither its next agenda nor the council's.
    """
    if not any(key.startswith(f"{BodyKind.STANDING}:") for key in bodies):
        return []
    found = load_findings(request.db, IN_PROGRESS, request.today)
    placed = placements_of(request.site, found)
    return [
        _matter(finding, is_council=False)
        for finding in reversed(found)
        if finding.state in ESCALATED
        if not any(meeting.has_item for meeting in next_meetings(request.site, finding, placed))
    ]


def file_submission(tx: Change, paper: OutgoingPaper) -> None:
    """File a signed submission in its item's dossier, from which the clerk issues it as usual."""
    subject, session = paper.subject.rpartition("-")[0], paper.session
    assert session is not None  # a submission is always made for a session
    item = tx.connection.scalar(select(item_column(subject, session)))
    secret = select(paper_items.c.id).filter_by(session=session, item=item)
    if not item or tx.connection.scalar(secret):
        return
    kind, title = document_rules.Kind.SUBMISSION, title_of(paper.series, paper.title)
    assert paper.pdf is not None  # a paper that the office made is issued with its signed file
    rendition = start_rendition(tx.connection, paper.pdf, say("submission_file"), tx.by.actor)
    place = {"session": session, "item": item, "kind": kind, "title": title}
    document = tx.connection.scalar(select(documents.c.id).filter_by(**place))
    facts = dossier.Facts(
        session=session, item=item, kind=kind, title=title, number=paper.notation, day=paper.day
    )
    file_version(tx, facts, rendition, document, say("issued_again"), "number", "day")


def withdraw_submission(tx: Change, paper: OutgoingPaper) -> None:
    """Withdraw the issued versions that show an annulled submission."""
    sent = select(versions.c.id).join(renditions).join(documents)
    sent = sent.where(documents.c.session == paper.session, renditions.c.source == paper.pdf)
    sent = sent.where(versions.c.state == document_rules.State.ISSUED)
    for version in tx.connection.scalars(sent).all():
        dossier.move(tx, version, document_rules.State.WITHDRAWN, paper.reason)
