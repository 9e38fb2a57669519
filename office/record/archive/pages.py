"""The page on which a session's archive is made and fetched."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from db.engine import write
from hub.auth.audit import Act, note
from hub.meeting.base import Refused
from hub.meeting.people import Role
from hub.meeting.votes.votes import UNDECIDED
from office.documents.dossiers.bundle.keeping import kept_bundles
from office.documents.tables import paper_items
from office.kit.files.content import key_of, send_file
from office.kit.jobs import enqueue
from office.kit.jobs.tables import ACTIVE, State, jobs
from office.kit.jobs.telling import describe
from office.kit.rendering import show
from office.outgoing import flow
from office.outgoing.tables import outgoing
from office.record.account import Part
from office.record.archive.packing import PACK, page_of, zip_name
from office.session.visiting import held

if TYPE_CHECKING:
    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.session.visiting import Held

WHOLE_FOR = frozenset({Role.SECRETARY, Role.PRESIDING})


def front(ask: Ask) -> Response:
    found = held(ask)
    with ask.site.office.connect() as connection:
        issued = _issued(connection, found)
        secret = connection.execute(select(paper_items).filter_by(session=found.number)).all()
        latest = {part: _latest(connection, ask, found, part) for part in _parts(found)}
    shown = [
        job
        for part, job in latest.items()
        if job and (job.state != State.DONE or _is_kept(ask, found, part))
    ]
    made = [describe(ask, job) for job in shown]
    current = (job.id for job in shown if job.args.get("standing") == _standing(found, issued))
    facts = {
        "current": max(current, default=0),
        "minutes": f"minutes:{found.number}" in issued,
        "resolutions": sum(one.startswith("resolution:") for one in issued),
        "closed": sum(bool(one.private) for one in found.meeting.sittings.values()),
        "secret": len(secret),
    }
    return show(ask, "archive/front.html", held=found, made=made, parts=_parts(found), **facts)


def make(ask: Ask) -> Response:
    found = held(ask)
    part = _allowed(found, Part.WHOLE if "whole" in ask.form else Part.OPEN)
    if any(vote.stage in UNDECIDED for vote in found.meeting.votes.values()):
        raise Refused("archive.vote_under_way")
    with write(ask.site.office) as connection:
        latest = _latest(connection, ask, found, part)
        if not latest or latest.state not in ACTIVE:
            standing = _standing(found, _issued(connection, found))
            args = {"session": found.number, "standing": standing}
            enqueue(connection, PACK[part], args, owner=ask.session.person)
    return ask.go(page_of(found.number))


def file(ask: Ask) -> Response:
    """Send the ZIP once that is on record. Without one, lead to where it is made."""
    found = held(ask)
    part = _allowed(found, ask.path["part"])
    if not _is_kept(ask, found, part):
        return ask.go(page_of(found.number))
    with write(ask.site.doors.engine) as connection:
        note(connection, Act.EXPORTED, ask.by, f"session-{found.number}", ask.now, archive=part)
    name = f"luu-tru-ky-hop-{found.number}{'-toan-bo' if part is Part.WHOLE else ''}.zip"
    return send_file(ask, zip_name(ask.site.office, found.number, part), name)


def _issued(connection: Connection, found: Held) -> list[str]:
    own = select(outgoing.c.subject).filter_by(session=found.number, state=flow.State.ISSUED)
    return list(connection.scalars(own))


def _standing(found: Held, issued: list[str]) -> list[int]:
    """Return what outdates a ZIP when it changes: the last event, and how many papers are out."""
    return [found.meeting.number, len(issued)]


def _parts(found: Held) -> tuple[Part, ...]:
    return tuple(Part) if found.roles & WHOLE_FOR else (Part.OPEN,)


def _allowed(found: Held, part: str) -> Part:
    if part not in _parts(found):
        raise Refused("archive.whole_not_allowed" if part == Part.WHOLE else "doors.no_page")
    return Part(part)


def _latest(connection: Connection, ask: Ask, found: Held, part: Part) -> Row[Any] | None:
    own = select(jobs).filter_by(kind=PACK[part].name, owner=ask.session.person)
    recent = connection.execute(own.order_by(jobs.c.id.desc()).limit(20)).all()
    return next((one for one in recent if one.args["session"] == found.number), None)


def _is_kept(ask: Ask, found: Held, part: Part) -> bool:
    name = zip_name(ask.site.office, found.number, part)
    return key_of(name) in kept_bundles(ask.site.doors.settings)
