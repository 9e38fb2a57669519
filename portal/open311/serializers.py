"""Citizens' reports (cases) as Open311 service requests.

Everything shown comes from `office.casework.feedback.public`.
"""

from collections.abc import Iterator, Sequence
from datetime import date, datetime, time

from hub.clock import localtime
from hub.errors import UserError
from hub.meeting.rules.day_count import HALL_ZONE
from office.casework.feedback import store
from office.casework.feedback.public import PublicCase, public_cases
from office.casework.feedback.rules import OPEN
from office.casework.feedback.store import main_case
from office.casework.feedback.tables import FeedbackCase
from office.kit.database.records import fetch_all
from office.kit.tabular.cells import format_value
from portal.kit.requests import PortalRequest
from portal.open311.queries import build_query

LONGEST = 4000  # characters of a description, by the standard


def requests(request: PortalRequest) -> object:
    return _service_requests(request, fetch_all(request.db, FeedbackCase, build_query(request)))


def request(request: PortalRequest) -> object:
    """Return the service request in the path, as a list of one."""
    return _service_requests(request, [_get_case(request)])


def token(request: PortalRequest) -> object:
    """Return the request's id for a token, which is that same id.

    Our services give an id at once and need no tokens, but some apps always ask.
    """
    code = _get_case(request).code
    return [{"service_request_id": code, "token": request.path["code"]}]


def _get_case(request: PortalRequest) -> FeedbackCase:
    if case := store.find_by_code(request.db, request.path["code"]):
        return case
    raise UserError("open311.no_request", code=request.path["code"][:40])


def _service_requests(request: PortalRequest, cases: Sequence[FeedbackCase]) -> object:
    mains = {case.code: main_case(request.db, case).code for case in cases if case.same_as}
    shown = public_cases(request.db, cases, request.today)
    origin = request.settings.portal_url
    return [
        _what(request, public_case, mains.get(public_case.code, ""), origin)
        | _when(public_case)
        | _where(public_case, origin)
        for public_case in shown
    ]


def _what(request: PortalRequest, case: PublicCase, main: str, origin: str) -> dict[str, object]:
    texts = dict.fromkeys(filter(None, (case.title, case.text)))
    return {
        "service_request_id": case.code,
        "status": "open" if case.state in OPEN else "closed",
        "status_notes": " ".join(_notes(request, case, main)),
        "service_name": request.t(f"feedback.kind_{case.kind}"),
        "service_code": case.kind,
        "description": "\n".join(texts)[:LONGEST] or None,
        "agency_responsible": case.body or None,
        "service_notice": notice(request, case.code, origin),
    }


def _when(case: PublicCase) -> dict[str, object]:
    """Return the fields with a request's times.

    A closed request was last updated when it was closed, by the standard.
    """
    received, moved = localtime(case.received_at), case.published_on or case.moved_on
    return {
        "requested_datetime": received.isoformat(),
        "updated_datetime": max(received, _at(moved, time())).isoformat(),
        "expected_datetime": _at(case.first_due, time(23, 59, 59)).isoformat(),
    }


def _where(case: PublicCase, origin: str) -> dict[str, object]:
    page = f"{origin}/feedback/{case.code}"
    return {
        "address": ", ".join(filter(None, (case.village, case.place))) or None,
        "address_id": case.commune and str(case.commune),
        "zipcode": None,
        "lat": case.lat,
        "long": case.lon,
        "media_url": f"{page}/photo/{case.photos[0].id}" if case.photos else None,
    }


def _notes(request: PortalRequest, case: PublicCase, main: str) -> Iterator[str]:
    """Yield the sentences of `status_notes`.

    The standard knows only open and closed. The word in brackets is for programs.
    """
    yield f"[{case.mark}] {request.t(f'feedback.mark_{case.mark}')}."
    if main:
        yield request.t("open311.merged_into", code=main)
    if case.days_late:
        yield request.t(
            "feedback.days_late" if case.state in OPEN else "open311.late", count=case.days_late
        )
    if case.extended:
        yield request.t("open311.extended", day=format_value(case.due))
    if case.answers and case.state not in OPEN:
        yield case.answers[-1].text


def notice(request: PortalRequest, code: str, origin: str) -> str:
    """Return the sentence that tells the sender where to follow a case."""
    return request.t("open311.follow", url=f"{origin}/feedback/{code}")


def _at(day: date, hour: time) -> datetime:
    return datetime.combine(day, hour, HALL_ZONE)
