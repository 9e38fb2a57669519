"""The pages that request a session's ZIP, and download it while it is up to date."""

from math import ceil
from textwrap import shorten

from sqlalchemy import Connection
from starlette.responses import Response

from db.engine import write
from hub.web.requests import PageRequest
from office.kit.files.content import send_file, storage_key
from office.kit.jobs import enqueue
from office.kit.jobs.display import recent_jobs
from office.kit.jobs.queue import active_args
from office.kit.jobs.tables import State
from office.sessions.documents.access import reader_of
from office.sessions.documents.dossiers.bundle.contents import Order, members_of, name_of
from office.sessions.documents.dossiers.bundle.jobs import PACK, address_of
from office.sessions.documents.dossiers.bundle.storage import stored_bundles
from office.sessions.documents.dossiers.context import render_page
from office.sessions.documents.dossiers.folders import folders_of
from office.sessions.session.access import SessionContext, get_session


def index(request: PageRequest) -> Response:
    context = get_session(request)
    order = _order(request.db, request, context)
    members = members_of(request.db, order)
    last = recent_jobs(request.db, request, [PACK], session=context.number)[:1]
    values = {
        "order": order,
        "count": len({member.version.id for member in members}),
        "megabytes": ceil(sum(member.size for member in members) / 2**20),
        "ready": _is_stored(request, name_of(order, members)),
        "jobs": [job for job in last if job.state != State.DONE],
        "address": address_of(order),
        "download": address_of(order, "/file"),
    }
    return render_page(request, "zip", context.roles, held=context, **values)


def make(request: PageRequest) -> Response:
    context, owner = get_session(request), request.session.person
    with write(request.site.office) as connection:
        order = _order(connection, request, context)
        if order not in active_args(connection, PACK, owner=owner):
            enqueue(connection, PACK, order, owner=owner)
    return request.redirect(address_of(order))


def file(request: PageRequest) -> Response:
    """Send the ZIP of the documents as they are now, or redirect to the page that makes it."""
    context = get_session(request)
    order = _order(request.db, request, context)
    name = name_of(order, members_of(request.db, order))
    if not _is_stored(request, name):
        return request.redirect(address_of(order))
    return send_file(
        request, name, f"{shorten(order.name, 40, placeholder='') or order.session}.zip"
    )


def _is_stored(request: PageRequest, name: str) -> bool:
    return storage_key(name) in stored_bundles(request.site.auth.settings)


def _order(connection: Connection, request: PageRequest, context: SessionContext) -> Order:
    """Return the request for a ZIP from the form's options and the agenda.

    Withheld items are left out.
    """
    options, folders = request.query | request.form, folders_of(connection, request, context)
    listed = (folder for folder in folders if folder.number and not folder.withheld)
    return Order(
        session=context.number,
        name=context.meeting.session.name,
        language=request.user.language,
        agenda={folder.id: (folder.number, folder.item.title) for folder in listed if folder.item},
        closed=reader_of(request).closed_in(context.number),
        restricted="restricted" in options,
        unissued="unissued" in options,
    )
