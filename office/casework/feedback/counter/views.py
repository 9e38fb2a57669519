"""The counter's page, and what its script asks. See static/counter.js."""

from sqlalchemy import select
from starlette.responses import Response

from db.engine import write
from hub.auth.posts import PostRole
from hub.catalogue import text
from hub.errors import UserError
from hub.web.rendering import error_message
from hub.web.requests import PageRequest
from hub.web.users import csrf_token
from office.casework.feedback import store, switches
from office.casework.feedback.counter import operations, slips
from office.casework.feedback.counter.rules import kind_in, likeness, village_in
from office.casework.feedback.cues import FOR_BROWSER
from office.casework.feedback.intake import KINDS, LONGEST_WORDS
from office.casework.feedback.rules import format_code
from office.casework.feedback.similar import rank_reports, screened_text, villages_differ
from office.casework.feedback.tables import FeedbackCase, cases
from office.casework.petitions.likeness.reasons import reason_for
from office.council.maps.queries import villages_of
from office.council.places.queries import gazetteer
from office.kit.council.profile import current_profile
from office.kit.database.records import fetch_all
from office.kit.formats import parse_id
from office.kit.forms.fields import normalize_phone
from office.kit.rendering import render
from office.kit.responses import json_errors, json_response
from office.kit.search.sources import joined
from office.kit.tabular.cells import format_value
from office.kit.tabular.words import normalize_text
from office.kit.text import gist

COUNTER = f"{store.PATH}/counter"
MOST_COMPARED, MOST_OFFERED = 50, 2
_AT_COMMUNE = PostRole.COMMUNE_HEAD, PostRole.COMMUNE_MEMBER


def page(
    request: PageRequest, slip: dict[str, str] | None = None, refusal: UserError | None = None
) -> Response:
    commune_office = next(
        (post.unit_name for post in request.user.posts() if post.role in _AT_COMMUNE), ""
    )
    places, hotline = gazetteer(request.db), switches.read(request.db).hotline
    territory = current_profile().territory if current_profile().is_commune else ""
    home = places.find(commune_office or territory, request.today)
    villages = villages_of(request.db, home.id) if home else []
    present = (commune for commune in places.by_id.values() if commune.exists(request.today))
    communes = sorted(present, key=lambda commune: normalize_text(commune.name))
    values: dict[str, object] = {
        "house": commune_office or request.site.council(),
        "hotline": hotline,
    }
    values |= {"kinds": KINDS, "communes": communes, "villages": villages, "cues": FOR_BROWSER}
    values["portal"] = request.site.auth.settings.portal_url.partition("//")[2]
    values |= {"typed": request.form or {"commune": str(home.id) if home else ""}, "slip": slip}
    status = 200 if slip else None  # the report is saved, even if its photo was refused
    return render(
        request, "counter/page.html", status, refusal=refusal, longest=LONGEST_WORDS, **values
    )


def save_without_script(request: PageRequest) -> Response:
    """Take a report from a browser without scripts, and answer with its slip."""
    try:
        case, warning = operations.receive_form(request)
    except UserError as error:
        return page(request, refusal=error)
    due = slips.format_spoken_day(request.user.language, case.due)
    slip = slips.slip_of(request.site.auth.settings, case.code)
    slip["day"] = format_value(case.received_on)
    return page(request, slip | {"due": due, "gist": gist(request.form.get("said", ""))}, warning)


@json_errors
def refresh_token(request: PageRequest) -> Response:
    """Return this sign-in's CSRF token, because the page may be older than the sign-in."""
    return json_response({"lines": [], "token": csrf_token(request.site, request.user)})


@json_errors
def save(request: PageRequest) -> Response:
    case, warning = operations.receive_form(request)
    note = warning and error_message(request.user.language, warning)
    saved = {"key": request.form.get("key"), "code": case.code}
    return json_response({"line": saved, "note": note})


@json_errors
def block(request: PageRequest) -> Response:
    """Return the deadlines of the coming days, and more codes if they are wanted."""
    with write(request.site.office) as connection:
        wanted = request.form.get("more")
        reserved = (
            slips.reserve_block(connection, request.session.person, request.now) if wanted else []
        )
    days = slips.deadlines(request)
    result = [slips.slip_of(request.site.auth.settings, code) for code in reserved]
    return json_response({"slips": result, "days": days, "now": slips.milliseconds(request.now)})


@json_errors
def hint(request: PageRequest) -> Response:
    """Suggest the kind, the village and similar cases while the clerk types.

    The words come by POST, so that they appear in no access log.
    """
    content = request.form.get("said", "")[:LONGEST_WORDS]
    commune = parse_id(request.form.get("commune", ""))
    cue, typed_contact = kind_in(content), operations.form_line(request, "phone")
    kind = request.form.get("kind") or (cue.meaning if cue else "")
    villages = villages_of(request.db, commune)
    alike = [
        _describe_similar(request, case, content)
        for case in _similar_cases(request, commune, content, kind)
    ]
    reason = text(request.user.language, "counter.kind_from", words=cue.words) if cue else ""
    is_odd_phone = sum(map(str.isdigit, typed_contact)) > 4 and not normalize_phone(typed_contact)
    payload = {"kind": cue and cue.meaning, "why": reason, "odd_phone": is_odd_phone}
    more = {
        "villages": villages,
        "village": village_in(operations.form_line(request, "village"), villages),
    }
    return json_response({**payload, **more, "alike": alike})


def _similar_cases(
    request: PageRequest, commune: int, content: str, kind: str
) -> list[FeedbackCase]:
    """Return the commune's recent open cases that are most like the report.

    Only public cases are offered, because a commune's clerk is not one of the centre's staff.
    """
    recent = select(cases).filter_by(commune=commune, public=True).where(store.IS_OPEN)
    recent = recent.where(cases.c.received_on >= request.today - store.NEAR_DAYS)
    recent = recent.order_by(cases.c.received_on.desc()).limit(MOST_COMPARED)
    candidates = fetch_all(request.db, FeedbackCase, recent)
    village = normalize_text(operations.form_line(request, "village"))

    def score(case: FeedbackCase) -> int:
        same_village = bool(village) and village in normalize_text(case.village)
        other = f"{case.title}. {case.text}"
        return likeness(content, other, same_kind=case.kind == kind, same_village=same_village)

    ranked = sorted(((score(case), case) for case in candidates), key=lambda entry: -entry[0])
    near = {case.id: case for _, case in ranked if not villages_differ(village, case.village)}
    texts = {id: screened_text(case) for id, case in near.items()}
    matches = rank_reports(request.site.auth.settings, content, texts)
    found = {match.id: near[match.id] for match in matches if match.likely}
    found |= {case.id: case for points, case in ranked if points}
    return list(found.values())[:MOST_OFFERED]


def _describe_similar(request: PageRequest, case: FeedbackCase, content: str) -> dict[str, str]:
    people = text(request.user.language, "cases.people", count=case.people)
    reason = reason_for(content, screened_text(case))
    why = reason.format(request.user.language) if any(reason) else ""
    message = joined(case.title, case.village, format_value(case.received_on), people, why)
    due = (
        slips.format_spoken_day(request.user.language, case.due)
        if case.due >= request.today
        else ""
    )
    return {"code": case.code, "pairs": format_code(case.code), "told": message, "due": due}
