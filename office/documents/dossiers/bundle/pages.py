"""Asking for a session's ZIP, and fetching it while it is up to date."""

from __future__ import annotations

from math import ceil
from textwrap import shorten
from typing import TYPE_CHECKING

import msgspec
from sqlalchemy import select

from db.engine import write
from office.documents.dossiers.bundle.contents import Order, members_of, name_of
from office.documents.dossiers.bundle.keeping import kept_bundles
from office.documents.dossiers.bundle.packing import PACK, address_of
from office.documents.dossiers.folders import folders_of
from office.documents.dossiers.showing import show_page
from office.kit.files.content import key_of, send_file
from office.kit.jobs import enqueue
from office.kit.jobs.tables import ACTIVE, State, jobs
from office.kit.jobs.telling import recent_jobs
from office.session.visiting import held

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.session.visiting import Held


def front(ask: Ask) -> Response:
    found = held(ask)
    with ask.site.office.connect() as connection:
        order = _order(connection, ask, found)
        members, last = members_of(connection, order), recent_jobs(connection, ask, [PACK])[:1]
    values = {
        "order": order,
        "count": len({one.version.id for one in members}),
        "megabytes": ceil(sum(one.size for one in members) / 2**20),
        "ready": _is_kept(ask, name_of(order, members)),
        "jobs": [job for job in last if job.state != State.DONE],
        "address": address_of(order),
        "download": address_of(order, "/file"),
    }
    return show_page(ask, "zip", found.roles, held=found, **values)


def make(ask: Ask) -> Response:
    """Queue the job, unless the same is under way."""
    found, owner = held(ask), ask.session.person
    own = select(jobs.c.args).filter_by(kind=PACK.name, owner=owner).where(jobs.c.state.in_(ACTIVE))
    with write(ask.site.office) as connection:
        order = _order(connection, ask, found)
        if order not in (msgspec.convert(args, Order) for args in connection.scalars(own).all()):
            enqueue(connection, PACK, msgspec.to_builtins(order), owner=owner)
    return ask.go(address_of(order))


def file(ask: Ask) -> Response:
    """Send the ZIP of the documents as they are now; without one, lead to where it is made."""
    found = held(ask)
    with ask.site.office.connect() as connection:
        order = _order(connection, ask, found)
        name = name_of(order, members_of(connection, order))
    if not _is_kept(ask, name):
        return ask.go(address_of(order))
    return send_file(ask, name, f"{shorten(order.name, 40, placeholder='') or order.session}.zip")


def _is_kept(ask: Ask, name: str) -> bool:
    return key_of(name) in kept_bundles(ask.site.doors.settings)


def _order(connection: Connection, ask: Ask, found: Held) -> Order:
    said, folders = ask.query | ask.form, folders_of(connection, ask, found)
    listed = (one for one in folders if one.number and not one.withheld)
    return Order(
        session=found.number,
        name=found.meeting.session.name,
        language=ask.here.language,
        agenda={one.id: (one.number, one.item.title) for one in listed if one.item},
        closed_item=next((one.id for one in folders if one.withheld == "closed"), None),
        restricted="restricted" in said,
        unissued="unissued" in said,
    )
