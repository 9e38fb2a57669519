"""Finds the session that an address names, and shows a page of it."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, TypeVar
from urllib.parse import urlencode

from hub.meeting.base import Refused
from office.kit.written import id_in
from office.publishing.sessions import public
from portal.council.frame import show_page
from portal.sessions.wording import FOR_TEMPLATES

if TYPE_CHECKING:
    from starlette.responses import Response

    from portal.kit.visit import Visit

Thing = TypeVar("Thing")


def required(found: Thing | None) -> Thing:
    if not found:
        raise Refused("doors.no_page")
    return found


def asked_version(visit: Visit) -> int:
    """Return 0 for the newest."""
    return required(id_in(visit.query["version"])) if visit.query.get("version") else 0


def published(visit: Visit) -> list[public.Session]:
    with visit.office.connect() as connection:
        return public.sessions(connection, visit.now)


def asked_session(visit: Visit) -> public.Session:
    id, version = id_in(visit.path["session"]), asked_version(visit)
    with visit.office.connect() as connection:
        return required(public.session(connection, id, visit.now, version))


def show_worded(visit: Visit, template: str, **values: object) -> Response:
    return show_page(visit, template, 200, **FOR_TEMPLATES, to=partial(_link, visit), **values)


def show_session(
    visit: Visit, template: str, session: public.Session, **values: object
) -> Response:
    with visit.office.connect() as connection:
        versions = public.versions(connection, session.id, visit.now)
    return show_worded(visit, template, session=session, versions=versions, **values)


def _link(visit: Visit, path: str, **arguments: str) -> str:
    """Whoever reads one version stays in it."""
    path, hash, anchor = path.partition("#")
    given = arguments | {"version": visit.query.get("version", "")}
    query = urlencode({name: it for name, it in given.items() if it})
    return f"{path}{query and '?'}{query}{hash}{anchor}"
