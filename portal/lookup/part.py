"""The look-up of any tracking code, and the pages of a voter's petition."""

from starlette.responses import RedirectResponse, Response

from hub.auth.limits import address_key
from hub.errors import NotFound, UserError
from office.casework.petitions.rules import code_of
from office.kit.council.profile import module_on
from office.kit.formats import parse_id
from office.kit.tabular.words import normalize_text
from office.public.publishing.letters.public import letter
from office.public.publishing.petitions import public
from office.public.publishing.promises.public import promises
from office.public.publishing.sessions.public import sessions
from office.public.submissions.codes import submission_in
from portal.council.layout import render_page
from portal.council.paging import Paged
from portal.following.rendering import open_case
from portal.kit.page import Page
from portal.kit.rendering import status_of
from portal.kit.requests import PortalRequest
from portal.lookup.codes import read_code
from portal.lookup.feed import feed
from portal.lookup.history import events_of
from portal.opendata.responses import data_page
from portal.receipts.rendering import status_page
from portal.sessions.texts import day_of

LETTERS_AN_HOUR = 60  # from one address; a code has twelve secret digits
UNKNOWN = ("lookup.no_petition", "lookup.no_letter", "following.unknown")


def look_up(request: PortalRequest) -> Response:
    """Show the look-up form, or what a typed code opens.

    The form is posted, so that a letter's code or a report's key stays out of the history.
    """
    raw_value = (request.form or request.query).get("code", "")[:500].strip()
    try:
        answer = _look_up(request, raw_value) if raw_value else _front(request, "", [])
    except UserError as error:
        answer = _front(request, raw_value, [], error)
    answer.headers["cache-control"] = "no-store"
    return answer


def _look_up(request: PortalRequest, raw_value: str) -> Response:
    """Show or redirect to what a typed code names, or raise UserError."""
    kind, digits = read_code(raw_value)
    if kind == "petition":
        return _petitions(request, raw_value, int(digits))
    if kind == "secret":
        return _letter_or_submission(request, raw_value, digits)
    if not module_on("feedback"):
        raise UserError("lookup.no_petition", code=raw_value[:40])
    return open_case(request, raw_value)


def _petitions(request: PortalRequest, raw_value: str, number: int) -> Response:
    petitions = public.under_number(request.db, number, request.now)
    if not petitions:
        raise UserError("lookup.no_petition", code=code_of(number))
    return (
        _front(request, raw_value, petitions)
        if petitions[1:]
        else RedirectResponse(petitions[0].path, 303)
    )


def _letter_or_submission(request: PortalRequest, raw_value: str, digits: str) -> Response:
    """Show the status of the submission or letter that has a secret code.

    Each kind has a key of its own, so the digits decide, whatever prefix was typed.
    """
    request.limit("letter", LETTERS_AN_HOUR)
    submission = submission_in(request.db, request.settings, digits)
    if submission:
        # Many phones share an address, and only wrong codes need to be limited.
        request.portal.limits.give_back("letter", LETTERS_AN_HOUR, address_key(request.address))
        return status_page(request, submission)
    result = letter(request.db, request.settings, digits)
    if not result or not module_on("letters"):
        raise UserError("lookup.no_letter")
    return render_page(request, "lookup/letter.html", it=result, typed=raw_value)


def _front(
    request: PortalRequest,
    raw_value: str,
    parts: list[public.PublishedPetition],
    refusal: UserError | None = None,
) -> Response:
    status = 200 if not refusal else 404 if refusal.reason in UNKNOWN else status_of(refusal)
    return render_page(
        request, "lookup/front.html", status, typed=raw_value, split=parts, refusal=refusal
    )


def index(request: PortalRequest) -> Response:
    petitions = public.petitions(request.db, request.now)
    places = sorted(
        {origin.place for entry in petitions for origin in entry.origins} - {""}, key=normalize_text
    )
    asked = request.query.get("place")
    listed = [
        entry
        for entry in petitions
        if not asked or any(origin.place == asked for origin in entry.origins)
    ]
    paged = Paged(request, listed)
    courses = [public.course(request.db, row.key, request.now) for row in paged.rows]
    return render_page(request, "lookup/every.html", paged=paged, places=places, courses=courses)


def petition(request: PortalRequest, template: str = "lookup/petition.html") -> Response:
    key, now, version = request.path["key"], request.now, parse_id(request.query.get("version", ""))
    if not (course := public.course(request.db, key, now, version)):
        raise NotFound
    promised = [promise for promise in promises(request.db, now) if key in promise.petitions]
    held = sessions(request.db, now) if course.questions else []
    questions = [
        question
        for session in held
        for question in session.questions
        if (session.id, question.id) in course.questions
    ]
    days = [
        day_of(session.starts)
        for session in held
        if any(question in questions for question in session.questions)
    ]
    # The day on which it came up in questioning: that of a promise, or else of the session.
    asked_on = min(filter(None, [promise.day for promise in promised] or days), default=None)
    payload = {
        "asked": questions,
        "asked_on": asked_on,
        "events": events_of(request, course, promised),
    }
    return render_page(request, template, 200, it=course, promised=promised, **payload)


def thread(request: PortalRequest) -> Response:
    """Show the same petition as a chain of steps, with those that are still to come."""
    return petition(request, "lookup/thread.html")


ROUTES = [
    Page("/look-up", look_up, look_up),
    Page("/petitions", index, cache=10),
    Page("/petitions/{key}", petition, cache=10),
    Page("/petitions/{key}/thread", thread, cache=10),
    data_page("/feeds/petitions/{key}.atom", feed),
]
