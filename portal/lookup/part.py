"""The look-up, and the pages of a petition."""

from __future__ import annotations

from typing import TYPE_CHECKING

from starlette.responses import RedirectResponse, Response

from hub.meeting.base import Refused
from office.kit.tables.words import plain
from office.kit.written import id_in
from office.petitions.rules import code_of
from office.publishing.letters.public import letter
from office.publishing.petitions import public
from office.publishing.promises.public import promises
from office.publishing.sessions.public import sessions
from portal.council.frame import show_page
from portal.council.paging import Paged
from portal.following import looking_up
from portal.following.showing import found as report
from portal.kit.page import Page
from portal.kit.rendering import status_of
from portal.lookup.codes import read_code
from portal.lookup.feed import feed
from portal.lookup.story import events_of
from portal.opendata.serving import served
from portal.sessions.wording import day_of

if TYPE_CHECKING:
    from portal.kit.visit import Visit

LETTERS_AN_HOUR = 60  # from one address; a code has twelve secret digits
UNKNOWN = ("lookup.no_petition", "lookup.no_letter", "following.unknown")


def look_up(visit: Visit) -> Response:
    """The form is posted, so that a letter's code or a report's key stays out of the history."""
    typed = (visit.form or visit.query).get("code", "")[:500].strip()
    try:
        answer = _found(visit, typed) if typed else _front(visit, "", [])
    except Refused as refusal:
        answer = _front(visit, typed, [], refusal)
    answer.headers["cache-control"] = "no-store"
    return answer


def _found(visit: Visit, typed: str) -> Response:
    kind, digits = read_code(typed)
    if kind == "petition":
        return _petitions(visit, typed, int(digits))
    if kind == "letter":
        return _letter(visit, typed, digits)
    with visit.office.connect() as connection:
        report(connection, typed)  # a mistake is told here, where every kind of code is explained
    return looking_up.find(visit)


def _petitions(visit: Visit, typed: str, number: int) -> Response:
    with visit.office.connect() as connection:
        found = public.under_number(connection, number, visit.now)
    if not found:
        raise Refused("lookup.no_petition", code=code_of(number))
    return _front(visit, typed, found) if found[1:] else RedirectResponse(found[0].path, 303)


def _letter(visit: Visit, typed: str, digits: str) -> Response:
    visit.limit("letter", LETTERS_AN_HOUR)
    with visit.office.connect() as connection:
        found = letter(connection, visit.settings, digits)
    if not found:
        raise Refused("lookup.no_letter")
    return show_page(visit, "lookup/letter.html", it=found, typed=typed)


def _front(
    visit: Visit, typed: str, parts: list[public.Petition], refusal: Refused | None = None
) -> Response:
    status = 200 if not refusal else 404 if refusal.reason in UNKNOWN else status_of(refusal)
    return show_page(visit, "lookup/front.html", status, typed=typed, split=parts, refusal=refusal)


def every(visit: Visit) -> Response:
    with visit.office.connect() as connection:
        found = public.petitions(connection, visit.now)
    places = sorted({one.place for it in found for one in it.origins} - {""}, key=plain)
    asked = visit.query.get("place")
    listed = [it for it in found if not asked or any(one.place == asked for one in it.origins)]
    paged = Paged(visit, listed)
    with visit.office.connect() as connection:
        courses = [public.course(connection, it.key, visit.now) for it in paged.rows]
    return show_page(visit, "lookup/every.html", paged=paged, places=places, courses=courses)


def petition(visit: Visit, template: str = "lookup/petition.html") -> Response:
    key, now, version = visit.path["key"], visit.now, id_in(visit.query.get("version", ""))
    with visit.office.connect() as connection:
        if not (it := public.course(connection, key, now, version)):
            raise Refused("doors.no_page")
        promised = [one for one in promises(connection, now) if key in one.petitions]
        held = sessions(connection, now) if it.questions else []
    asked = [one for at in held for one in at.questions if (at.id, one.id) in it.questions]
    days = [day_of(at.starts) for at in held if any(one in asked for one in at.questions)]
    asked_on = min(filter(None, [one.day for one in promised] or days), default=None)
    told = {"asked": asked, "asked_on": asked_on, "events": events_of(visit, it, promised)}
    return show_page(visit, template, 200, it=it, promised=promised, **told)


def thread(visit: Visit) -> Response:
    return petition(visit, "lookup/thread.html")


ROUTES = [
    Page("/look-up", look_up, look_up),
    Page("/petitions", every, cache=10),
    Page("/petitions/{key}", petition, cache=10),
    Page("/petitions/{key}/thread", thread, cache=10),
    served("/feeds/petitions/{key}.atom", feed),
]
