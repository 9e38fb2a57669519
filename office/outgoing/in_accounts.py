"""Puts an issued paper into the accounts of the council's own people to whom it is addressed."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, NamedTuple

from sqlalchemy import select

from db.summaries import read_outline_rows
from hub.app.session_index import outline_from_rows
from hub.errors import NotFound
from hub.meeting.kinds import Mark
from office.documents.pipeline.erasure import HUB
from office.kit.changes import change
from office.kit.database.live import read_live
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.kit.jobs import Job, JobKind, enqueue
from office.kit.jobs.args import PaperArgs
from office.kit.notices.inbox import has_notice, notify
from office.kit.notices.readers import able_to_sign_in
from office.outgoing.errata import NEEDLESS_ERRATA
from office.outgoing.operations import State
from office.outgoing.own_people import OwnPeople
from office.outgoing.queries import IN_THE_OPEN, ON_SECRET_ITEM, known, not_withheld
from office.outgoing.reached import note_sent
from office.outgoing.recipients import Delivery, deliveries_of
from office.outgoing.series import DELEGATION, EXTRACT, MINUTES, SUMMONS
from office.outgoing.tables import outgoing

if TYPE_CHECKING:
    from collections.abc import Iterable
    from typing import Any

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.settings import Settings
    from hub.web.requests import PageRequest
    from office.kit.changes import Change

OWN_PAPER = "/my/outgoing/{id}"
# Minutes may tell of a closed sitting, and a convening notice has its own sending.
KEPT_KINDS = (MINUTES, EXTRACT, SUMMONS)
_CORRECTION = re.compile(r"correction:(\d+)")


class Reach(NamedTuple):
    """Who can open a paper in their account, and the lines of "Nơi nhận" that this serves."""

    people: set[str]
    lines: list[str]


def may_follow(connection: Connection, paper: int) -> bool:
    """Return whether a paper may go to its recipients without the clerk sending it."""
    query = select(outgoing.c.subject).filter_by(id=paper).where(*not_withheld())
    query = query.where(outgoing.c.pdf.is_not(None), IN_THE_OPEN, ~ON_SECRET_ITEM)
    query = query.where(outgoing.c.id.not_in(NEEDLESS_ERRATA))
    own = outgoing.c.kind.not_in(KEPT_KINDS) & ~outgoing.c.series.startswith(f"{DELEGATION}/")
    if (subject := connection.scalar(query.where(own))) is None:
        return False
    corrected = _CORRECTION.match(subject)
    return not corrected or may_follow(connection, int(corrected[1]))


def find_reach(
    connection: Connection, settings: Settings, paper: int, lines: Iterable[str], now: int
) -> Reach:
    reach = Reach(set(), [])
    if not may_follow(connection, paper):
        return reach
    own = OwnPeople(connection, now)
    meant = {line: own.meant_by(line) for line in lines}
    people = {person for found in meant.values() for addressee in found for person in addressee}
    if not people:
        return reach
    session = connection.scalar(select(outgoing.c.session).filter_by(id=paper))
    allowed = _allowed(settings, session, people) if session else people
    able = able_to_sign_in(settings, allowed, own.delegates)
    for line, found in meant.items():
        if found and all(addressee <= allowed for addressee in found):
            reach.people.update(*(addressee & able for addressee in found))
            if all(addressee & able for addressee in found):
                reach.lines.append(line)
    return reach


def _allowed(settings: Settings, session: int, people: set[str]) -> set[str]:
    """Keep a private meeting's papers to its own list, and a rehearsal's from everybody."""
    with read_live(settings) as connection:
        outline = outline_from_rows(read_outline_rows(connection, session))
    if not outline.roles or outline.deleted or outline.mark is Mark.REHEARSAL:
        return set()
    return people & outline.roles.keys() if outline.host else people


def queue_delivery(tx: Change, paper: Row[Any]) -> None:
    """Have a job deliver an issued paper, if it is still owed to any of the council's people."""
    if may_follow(tx.connection, paper.id):
        own = OwnPeople(tx.connection, tx.now)
        if any(map(own.meant_by, _unsent(tx.connection, paper.id))):
            enqueue(tx.connection, DELIVER, PaperArgs(paper.id))


def _unsent(connection: Connection, paper: int) -> dict[str, int]:
    copies = deliveries_of(connection, [paper])[paper]
    return {copy.name: copy.id for copy in copies if copy.state == Delivery.UNSENT}


def _deliver(job: Job[PaperArgs]) -> None:
    paper, link = job.args.paper, OWN_PAPER.format(id=job.args.paper)
    issued = select(outgoing.c.notation).filter_by(id=paper, state=State.ISSUED)
    with change(job.office, HUB, job.now) as tx:
        job.require_lease(connection := tx.connection)
        if not (number := connection.scalar(issued)):
            return
        # Those who got a printed copy meanwhile, or read it in a dossier, are told as well.
        lines = [copy.name for copy in deliveries_of(connection, [paper])[paper]]
        reach = find_reach(connection, job.settings, paper, lines, tx.now)
        for person in sorted(reach.people):
            if not has_notice(connection, person, link):
                # Without its title, which may yet become a secret.
                notify(connection, person, "outgoing.notice_sent", tx.now, link=link, number=number)
        unsent = _unsent(connection, paper)
        served = [unsent[line] for line in reach.lines if line in unsent]
        note_sent(tx, served, "outgoing.sent_to_account")


def download(request: PageRequest) -> Response:
    """Respond with a paper that was delivered to this user, as long as it stands."""
    id = parse_id(request.path["id"])
    issued = select(outgoing).filter_by(id=id, state=State.ISSUED).where(known(request))
    with request.site.office.connect() as connection:
        is_told = has_notice(connection, request.session.person, OWN_PAPER.format(id=id))
        paper = connection.execute(issued).first()
        if not (is_told and paper and may_follow(connection, id)):
            raise NotFound
    return send_file(request, paper.pdf, f"{paper.notation.replace('/', '-')}.pdf", inline=True)


DELIVER = JobKind("outgoing.delivering", _deliver, args=PaperArgs, quiet=True)
