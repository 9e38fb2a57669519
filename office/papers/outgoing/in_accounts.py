"""Puts an issued paper into the accounts of the council's own people to whom it is addressed.

An addressee is the set of people of one body, or one person alone.
"""

import re
from collections.abc import Iterable
from typing import NamedTuple

from sqlalchemy import Connection, select
from starlette.responses import Response

from db.summaries import read_outline_rows
from hub.app.session_index import outline_from_rows
from hub.errors import NotFound
from hub.meeting.kinds import Mark
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.kit.changes import Change, change
from office.kit.database.live import read_live
from office.kit.formats import parse_id
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import PaperArgs
from office.kit.notices.inbox import has_notice, notify
from office.kit.notices.readers import able_to_sign_in
from office.papers.outgoing.closed import is_closed_paper
from office.papers.outgoing.errata import NEEDLESS_ERRATA
from office.papers.outgoing.operations import State
from office.papers.outgoing.own_people import OwnPeople
from office.papers.outgoing.queries import NOT_ABOUT_LETTER, ON_SECRET_ITEM, known, not_withheld
from office.papers.outgoing.reached import note_sent
from office.papers.outgoing.recipients import Delivery, recipients_of
from office.papers.outgoing.series import DELEGATION, EXTRACT, MINUTES, SUMMONS
from office.papers.outgoing.store import find_paper
from office.papers.outgoing.tables import OutgoingPaper, outgoing
from office.sessions.documents.pipeline.erasure import HUB
from office.sessions.documents.redaction.outbound import send_outbound

OWN_PAPER = "/my/outgoing/{id}"
# Never delivered here: minutes may cover a closed sitting, and a convening notice is sent apart.
EXCLUDED_KINDS = (MINUTES, EXTRACT, SUMMONS)
_CORRECTION = re.compile(r"correction:(\d+)")


class Reach(NamedTuple):
    """The people who can open a paper in their account, and the lines of "Nơi nhận" they cover."""

    people: set[str]
    lines: list[str]


def may_send_automatically(connection: Connection, paper: int) -> bool:
    """Return whether a paper may go to its recipients without the clerk sending it.

    A correction may only if the paper that it corrects may too.
    """
    query = select(outgoing.c.subject).filter_by(id=paper).where(*not_withheld())
    query = query.where(outgoing.c.pdf.is_not(None), NOT_ABOUT_LETTER, ~ON_SECRET_ITEM)
    query = query.where(outgoing.c.id.not_in(NEEDLESS_ERRATA), ~is_closed_paper())
    is_deliverable_kind = outgoing.c.kind.not_in(EXCLUDED_KINDS) & ~outgoing.c.series.startswith(
        f"{DELEGATION}/"
    )
    if (subject := connection.scalar(query.where(is_deliverable_kind))) is None:
        return False
    corrected = _CORRECTION.match(subject)
    return not corrected or may_send_automatically(connection, int(corrected[1]))


def find_reach(
    connection: Connection, settings: Settings, paper: int, lines: Iterable[str], now: int
) -> Reach:
    """Return whom among these lines of "Nơi nhận" the paper reaches through their accounts.

    A line is skipped if anybody whom it means may not have the paper. It is covered once each of
    its addressees has a member who can sign in.
    """
    reach = Reach(set(), [])
    if not may_send_automatically(connection, paper):
        return reach
    council = OwnPeople(connection, now)
    addressees_by_line = {line: council.meant_by(line) for line in lines}
    people = {
        person
        for addressees in addressees_by_line.values()
        for addressee in addressees
        for person in addressee
    }
    if not people:
        return reach
    session = connection.scalar(select(outgoing.c.session).filter_by(id=paper))
    allowed = _allowed_readers(settings, session, people) if session else people
    able = able_to_sign_in(settings, allowed, council.delegates)
    for line, addressees in addressees_by_line.items():
        if addressees and all(addressee <= allowed for addressee in addressees):
            reach.people.update(*(addressee & able for addressee in addressees))
            if all(addressee & able for addressee in addressees):
                reach.lines.append(line)
    return reach


def _allowed_readers(settings: Settings, session: int, people: set[str]) -> set[str]:
    """Return those of the people who may have a paper of this session.

    A private meeting's papers go only to those on its list, and a rehearsal's to nobody.
    """
    with read_live(settings) as connection:
        outline = outline_from_rows(read_outline_rows(connection, session))
    if not outline.roles or outline.deleted or outline.mark is Mark.REHEARSAL:
        return set()
    return people & outline.roles.keys() if outline.host else people


def on_issued(tx: Change, paper: OutgoingPaper) -> None:
    queue_delivery(tx, paper)


def queue_delivery(tx: Change, paper: OutgoingPaper) -> None:
    """Have a job deliver an issued paper, if it is still owed to any of the council's people."""
    if may_send_automatically(tx.connection, paper.id):
        council = OwnPeople(tx.connection, tx.now)
        if any(map(council.meant_by, _unsent_ids(tx.connection, paper.id))):
            enqueue(tx.connection, DELIVER, PaperArgs(paper.id))


def _unsent_ids(connection: Connection, paper: int) -> dict[str, int]:
    copies = recipients_of(connection, paper)
    return {copy.name: copy.id for copy in copies if copy.state == Delivery.UNSENT}


def _deliver(job: Job[PaperArgs]) -> None:
    """Notify the council's people of an issued paper, and record their copies as sent."""
    paper, link = job.args.paper, OWN_PAPER.format(id=job.args.paper)
    issued = select(outgoing.c.notation).filter_by(id=paper, state=State.ISSUED)
    with change(job.office, HUB, job.now) as tx:
        job.require_lease(connection := tx.connection)
        if not (number := connection.scalar(issued)):
            return
        # Those who got a printed copy meanwhile, or read it in a dossier, are told as well.
        lines = [copy.name for copy in recipients_of(connection, paper)]
        reach = find_reach(connection, job.settings, paper, lines, tx.now)
        for person in sorted(reach.people):
            if not has_notice(connection, person, link):
                # Without its title, which may yet become a secret.
                notify(connection, person, "outgoing.notice_sent", tx.now, link=link, number=number)
        unsent = _unsent_ids(connection, paper)
        served = [unsent[line] for line in reach.lines if line in unsent]
        note_sent(tx, served, "outgoing.sent_to_account")


def download(request: PageRequest) -> Response:
    """Respond with a paper that was delivered to this user, unless it was annulled since."""
    id = parse_id(request.path["id"])
    conditions = outgoing.c.state == State.ISSUED, known(request)
    was_notified = has_notice(request.db, request.session.person, OWN_PAPER.format(id=id))
    paper = find_paper(request.db, id, *conditions)
    if not (was_notified and paper and may_send_automatically(request.db, id)):
        raise NotFound
    assert paper.pdf, "may_follow requires a PDF"
    return send_outbound(request, paper.pdf, f"{paper.notation.replace('/', '-')}.pdf", inline=True)


DELIVER = JobKind("outgoing.delivering", _deliver, args=PaperArgs, quiet=True)
