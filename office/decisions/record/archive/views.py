"""The page on which a session's archive is made and fetched."""

from sqlalchemy import Connection, select
from starlette.responses import Response

from db.engine import write
from hub.auth.audit import AuditAction, record_audit
from hub.errors import NotFound, UserError
from hub.meeting.people import Role
from hub.meeting.votes.votes import UNDECIDED
from hub.web.requests import PageRequest
from office.decisions.record.account import Part
from office.decisions.record.archive.jobs import (
    PACK,
    PackArgs,
    pack_args,
    page_of,
    prefix_of,
    zip_name,
)
from office.kit.database.records import fetch_all
from office.kit.files.content import send_file, storage_key
from office.kit.jobs import enqueue
from office.kit.jobs.display import describe
from office.kit.jobs.queue import latest_job
from office.kit.jobs.tables import ACTIVE, State, StoredJob, jobs
from office.kit.rendering import render
from office.papers.outgoing import operations
from office.papers.outgoing.tables import outgoing
from office.sessions.documents.dossiers.bundle.storage import FOLDER, stored_bundles
from office.sessions.documents.tables import paper_items
from office.sessions.session.access import SessionContext, get_session

WHOLE_FOR = frozenset({Role.SECRETARY, Role.PRESIDING})


def index(request: PageRequest) -> Response:
    context = get_session(request)
    issued = _issued(request.db, context)
    secret = request.db.execute(select(paper_items).filter_by(session=context.number)).all()
    latest = {part: _latest(request.db, request, context, part) for part in _parts(context)}
    shown = [
        job
        for part, job in latest.items()
        if job and (job.state != State.DONE or _is_stored(request, context, part))
    ]
    job_summaries = [describe(request, job) for job in shown]
    current = (
        job.id for job in shown if pack_args(job).standing == _archive_version(context, issued)
    )
    facts = {
        "current": max(current, default=0),
        "minutes": f"minutes:{context.number}" in issued,
        "resolutions": sum(value.startswith("resolution:") for value in issued),
        "closed": sum(bool(sitting.private) for sitting in context.meeting.sittings.values()),
        "secret": len(secret),
        "outdated": _is_outdated(request, context),
    }
    return render(
        request,
        "archive/front.html",
        held=context,
        made=job_summaries,
        parts=_parts(context),
        **facts,
    )


def make(request: PageRequest) -> Response:
    """Queue the making of an archive, unless the user's last one is still being made."""
    context = get_session(request)
    part = _allowed(context, Part.WHOLE if "whole" in request.form else Part.OPEN)
    if any(vote.stage in UNDECIDED for vote in context.meeting.votes.values()):
        raise UserError("archive.vote_under_way")
    with write(request.site.office) as connection:
        latest = _latest(connection, request, context, part)
        if not latest or latest.state not in ACTIVE:
            standing = _archive_version(context, _issued(connection, context))
            args = PackArgs(context.number, standing)
            enqueue(connection, PACK[part], args, owner=request.session.person)
    return request.redirect(page_of(context.number))


def file(request: PageRequest) -> Response:
    """Send the ZIP and write that to the audit log. Without a current one, go to the page."""
    context = get_session(request)
    part = _allowed(context, request.path["part"])
    if not _is_stored(request, context, part):
        return request.redirect(page_of(context.number))
    job = latest_job(request.db, PACK[part], session=context.number)
    version = pack_args(job).standing if job and job.state == State.DONE else None
    with write(request.site.auth.engine) as connection:
        record_audit(
            connection,
            AuditAction.EXPORTED,
            request.acting_user,
            f"session-{context.number}",
            request.now,
            archive=part,
            version=str(version or ""),
        )
    name = f"luu-tru-ky-hop-{context.number}{'-toan-bo' if part is Part.WHOLE else ''}.zip"
    return send_file(request, zip_name(request.site.office, context.number, part), name)


def current_version(request: PageRequest, context: SessionContext) -> str:
    return str(_archive_version(context, _issued(request.db, context)))


def _issued(connection: Connection, context: SessionContext) -> list[str]:
    query = select(outgoing.c.subject).filter_by(
        session=context.number, state=operations.State.ISSUED
    )
    return list(connection.scalars(query))


def _archive_version(context: SessionContext, issued: list[str]) -> list[int]:
    """Return the last event's number and the count of issued papers. A change outdates a ZIP."""
    return [context.meeting.number, len(issued)]


def _parts(context: SessionContext) -> tuple[Part, ...]:
    return tuple(Part) if context.roles & WHOLE_FOR else (Part.OPEN,)


def _allowed(context: SessionContext, part: str) -> Part:
    """Return the named part, or refuse if the user may not archive it."""
    if part not in _parts(context):
        raise UserError("archive.whole_not_allowed") if part == Part.WHOLE else NotFound()
    return Part(part)


def _latest(
    connection: Connection, request: PageRequest, context: SessionContext, part: Part
) -> StoredJob | None:
    query = select(jobs).filter_by(kind=PACK[part].name, owner=request.session.person)
    recent = fetch_all(connection, StoredJob, query.order_by(jobs.c.id.desc()).limit(20))
    return next((job for job in recent if pack_args(job).session == context.number), None)


def _is_stored(request: PageRequest, context: SessionContext, part: Part) -> bool:
    name = zip_name(request.site.office, context.number, part)
    return storage_key(name) in stored_bundles(request.site.auth.settings)


def _is_outdated(request: PageRequest, context: SessionContext) -> bool:
    """Return whether the stored ordinary ZIP was made before something was taken back."""
    prefix = f"{FOLDER}/{prefix_of(context.number, Part.OPEN)}"
    has_zip = any(key.startswith(prefix) for key in stored_bundles(request.site.auth.settings))
    return has_zip and not _is_stored(request, context, Part.OPEN)
