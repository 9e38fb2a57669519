"""Takes a report from the script or the plain form, and answers with its receipt."""

from __future__ import annotations

from typing import TYPE_CHECKING

from starlette.responses import JSONResponse

from hub.clock import hall_time
from hub.meeting.base import Refused
from office.feedback import identity, records
from office.feedback.public import Eyes, main_case, public_head
from office.feedback.receiving import KINDS, LONGEST_WORDS, Report
from office.feedback.rules import OPEN, State, in_pairs
from office.kit.forms.fields import phone_number
from office.kit.written import id_in, weekday
from office.maps.reading import commune_at, villages_of
from office.places.reading import commune_on
from portal.following.rules import point_in
from portal.kit.intake import Sent, Standing, standing
from portal.kit.rendering import show
from portal.phone.pages import plain

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from portal.kit.visit import Visit


def send(visit: Visit) -> Response:
    """A key that has come before gets its receipt, whatever the form says now."""
    scripted = "application/json" in visit.headers.get("accept", "")
    try:
        found, sent = _taken(visit)
    except Refused as refusal:
        if scripted:
            raise
        return plain(visit, refusal)
    values = _receipt(visit, sent) | {"switches": found.switches}
    values["came_before"] = found.sent and (not scripted or visit.form.get("edited"))
    if not scripted:
        return show(visit, "phone/receipt.html", 200, **values)
    html = bytes(show(visit, "phone/slip.html", 200, **values).body).decode()
    return JSONResponse({"code": values["code"], "title": values["title"], "html": html})


def _taken(visit: Visit) -> tuple[Standing, Sent]:
    intake = visit.portal.intake
    with visit.office.connect() as connection:
        found = standing(connection, visit.form.get("key", ""))
        if found.sent:
            return found, found.sent
        report = _report(connection, visit)
        same = _joined(connection, visit.form["same"]) if visit.form.get("same") else None
    if not same:
        case = intake.report(visit, report, visit.photos, found=found)
        return found, Sent(case, case["received_at"], decides=True)
    case = intake.join(visit, same["id"], report, visit.photos)
    visit.portal.cache.forget(f"/feedback/{same['code']}")
    return found, Sent(case, visit.now, decides=False)


def _joined(connection: Connection, code: str) -> RowMapping:
    """A report that waited on the phone may name a case that was merged or closed since."""
    named = records.by_code(connection, code)
    row = main_case(connection, named) if named else None
    if row is None or not row["public"] or row["state"] not in OPEN:
        raise Refused("phone.over")
    return row


def _report(connection: Connection, visit: Visit) -> Report:
    """Only a listed village is kept: a case holds no reporter's own words."""
    form, at = visit.form, point_in(visit.form)
    landmark, village = form.get("landmark", "").strip(), form.get("village", "")
    named = id_in(form.get("commune", "")) or (at and commune_at(connection, at))
    commune = commune_on(connection, named, visit.today)
    listed = villages_of(connection, commune.id) if commune and village else []
    if not (at or commune or landmark):
        raise Refused("phone.need_place")
    if form.get("kind") not in KINDS:
        raise Refused("phone.need_kind")
    return Report(
        key=form.get("key", ""),
        kind=form["kind"],
        commune=commune.id if commune else None,
        place=commune.title if commune else "",
        village=village if village in listed else "",
        at=at,
        said=_said(form.get("said", "")),
        landmark=landmark,
        contact=_contact(form.get("telephone", "").strip()),
        language=visit.language,
    )


def _said(typed: str) -> str:
    """A browser counts a line's end as one letter and sends two."""
    said = typed.replace("\r\n", "\n").strip()
    if len(said) > LONGEST_WORDS:
        raise Refused("phone.too_long", count=LONGEST_WORDS)
    return said


def _contact(typed: str) -> identity.Contact:
    phone = phone_number(typed[:100])
    if typed and not phone:
        raise Refused("phone.bad_telephone")
    return identity.Contact(phone=phone)


def _receipt(visit: Visit, sent: Sent) -> dict[str, object]:
    case = public_head(sent.case, visit.today, Eyes.REPORTER if sent.decides else Eyes.PUBLIC)
    year = visit.today.year
    what, at = case.title or visit.t(f"feedback.kind_{case.kind}"), hall_time(sent.at)
    return {
        "code": case.code,
        "pairs": in_pairs(case.code),
        "key": visit.form["key"],
        "address": f"{visit.settings.portal_url}/feedback/{case.code}",
        "title": " · ".join(filter(None, (what, case.village or case.place))),
        "received": f"{at:%H:%M}, {weekday(visit.language, at.date(), year)}",
        "due": weekday(visit.language, case.due, year),
        "decides": sent.decides,
        "unscreened": case.state == State.RECEIVED,
    }
