"""Takes a report from the script or the plain form, and answers with its receipt."""

from sqlalchemy import Connection
from starlette.responses import JSONResponse, Response

from hub.clock import localtime
from hub.errors import UserError
from hub.web.typed_text import within
from office.casework.feedback import identity, store
from office.casework.feedback.intake import KINDS, LONGEST_WORDS, Report
from office.casework.feedback.public import ViewerKind, public_head
from office.casework.feedback.rules import OPEN, State, format_code
from office.casework.feedback.store import main_case
from office.casework.feedback.tables import FeedbackCase
from office.council.maps.queries import commune_at, villages_of
from office.council.places.queries import commune_on
from office.kit.formats import format_weekday, parse_id
from office.kit.forms.fields import normalize_phone
from portal.following.rules import point_in
from portal.kit.intake import KeyStatus, PreviousReport, read_key_status
from portal.kit.rendering import render
from portal.kit.requests import PortalRequest
from portal.phone.views import form_without_script
from portal.receipts.cookies import remember_report


def send(request: PortalRequest) -> Response:
    """Store a report and answer with its receipt, as a page or as JSON for the script.

    A key that has come before gets its receipt, whatever the form says now.
    """
    scripted = "application/json" in request.headers.get("accept", "")
    try:
        key_status, sent = _store_report(request)
    except UserError as error:
        if scripted:
            raise
        return form_without_script(request, error)
    values = _receipt(request, sent) | {"switches": key_status.switches}
    values["came_before"] = key_status.sent and (not scripted or request.form.get("edited"))
    response = render(
        request, "phone/slip.html" if scripted else "phone/receipt.html", 200, **values
    )
    if scripted:
        html = bytes(response.body).decode()
        response = JSONResponse({"code": values["code"], "title": values["title"], "html": html})
    remember_report(request, response, sent.case.code, request.form["key"])
    return response


def _store_report(request: PortalRequest) -> tuple[KeyStatus, PreviousReport]:
    intake = request.portal.intake
    key_status = read_key_status(request.db, request.form.get("key", ""))
    if key_status.sent:
        return key_status, key_status.sent
    report = _report(request)
    same = _case_to_join(request.db, request.form["same"]) if request.form.get("same") else None
    if not same:
        case = intake.report(request, report, request.photos, found=key_status)
        return key_status, PreviousReport(case, case.received_at, decides=True)
    case = intake.join(request, same.id, report, request.photos)
    request.portal.cache.forget(f"/feedback/{same.code}")
    return key_status, PreviousReport(case, request.now, decides=False)


def _case_to_join(connection: Connection, code: str) -> FeedbackCase:
    """Return the open public case that a code leads to, or refuse.

    A report that waited on the phone may name a case that was merged or closed since.
    """
    named = store.find_by_code(connection, code)
    case = main_case(connection, named) if named else None
    if case is None or not case.public or case.state not in OPEN:
        raise UserError("phone.over")
    return case


def _report(request: PortalRequest) -> Report:
    """Read and check the form's report.

    Only a listed village is kept: a case holds no reporter's own words.
    """
    form, at = request.form, point_in(request.form)
    landmark, village = form.get("landmark", "").strip(), form.get("village", "")
    named = parse_id(form.get("commune", "")) or (at and commune_at(request.db, at))
    commune = commune_on(request.db, named, request.today)
    listed = villages_of(request.db, commune.id) if commune and village else []
    if not (at or commune or landmark):
        raise UserError("phone.need_place")
    if form.get("kind") not in KINDS:
        raise UserError("phone.need_kind")
    return Report(
        key=form.get("key", ""),
        kind=form["kind"],
        commune=commune.id if commune else None,
        place=commune.title if commune else "",
        village=village if village in listed else "",
        at=at,
        said=_normalize_newlines(form.get("said", "")),
        landmark=within(landmark, LONGEST_WORDS),
        contact=_contact(form.get("telephone", "").strip()),
        language=request.language,
    )


def _normalize_newlines(raw_value: str) -> str:
    """Return a text with plain line breaks, and refuse it if it is too long.

    A browser counts a line's end as one letter and sends two.
    """
    text = raw_value.replace("\r\n", "\n").strip()
    if len(text) > LONGEST_WORDS:
        raise UserError("phone.too_long", count=LONGEST_WORDS)
    return text


def _contact(raw_value: str) -> identity.Contact:
    """Return the contact for an optional phone number. Refuse an invalid one."""
    phone = normalize_phone(raw_value[:100])
    if raw_value and not phone:
        raise UserError("phone.bad_telephone")
    return identity.Contact(phone=phone)


def _receipt(request: PortalRequest, sent: PreviousReport) -> dict[str, object]:
    case = public_head(
        sent.case, request.today, ViewerKind.REPORTER if sent.decides else ViewerKind.PUBLIC
    )
    year = request.today.year
    what, at = case.title or request.t(f"feedback.kind_{case.kind}"), localtime(sent.at)
    return {
        "code": case.code,
        "pairs": format_code(case.code),
        "key": request.form["key"],
        "address": f"{request.settings.portal_url}/feedback/{case.code}",
        "title": " · ".join(filter(None, (what, case.village or case.place))),
        "received": f"{at:%H:%M}, {format_weekday(request.language, at.date(), year)}",
        "due": format_weekday(request.language, case.due, year),
        "decides": sent.decides,
        "unscreened": case.state == State.RECEIVED,
    }
