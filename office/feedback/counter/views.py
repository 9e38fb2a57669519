"""The counter's page, and what its script asks. See static/counter.js."""

from __future__ import annotations

from typing import TYPE_CHECKING

from sqlalchemy import select

from db.engine import write
from hub.auth.posts import PostRole
from hub.catalogue import text
from hub.errors import UserError
from hub.web.rendering import error_message
from hub.web.users import csrf_token
from office.feedback import store, switches
from office.feedback.counter import operations, slips
from office.feedback.counter.rules import kind_in, likeness, village_in
from office.feedback.cues import FOR_BROWSER
from office.feedback.intake import KINDS, LONGEST_WORDS
from office.feedback.rules import format_code
from office.feedback.similar import other_villages, rank_reports, screened_text
from office.feedback.tables import cases
from office.kit.council.profile import current_profile
from office.kit.formats import parse_id
from office.kit.forms.fields import normalize_phone
from office.kit.rendering import render
from office.kit.responses import json_errors, json_response
from office.kit.search.sources import joined
from office.kit.tables.cells import format_value
from office.kit.tables.words import normalize_text
from office.kit.text import gist
from office.maps.queries import villages_of
from office.petitions.likeness.reasons import reason_for
from office.places.queries import gazetteer

if TYPE_CHECKING:
    from sqlalchemy import Connection, RowMapping
    from starlette.responses import Response

    from hub.web.requests import PageRequest

COUNTER = f"{store.PATH}/counter"
LOOKED_AT, OFFERED = 50, 2
_AT_COMMUNE = PostRole.COMMUNE_HEAD, PostRole.COMMUNE_MEMBER


def page(
    request: PageRequest, slip: dict[str, str] | None = None, refusal: UserError | None = None
) -> Response:
    house = next((post.unit_name for post in request.user.posts() if post.role in _AT_COMMUNE), "")
    with request.site.office.connect() as connection:
        places, hotline = gazetteer(connection), switches.read(connection).hotline
        own = current_profile().territory if current_profile().is_commune else ""
        home = places.find(house or own, request.today)
        villages = villages_of(connection, home.id) if home else []
    present = (commune for commune in places.by_id.values() if commune.exists(request.today))
    communes = sorted(present, key=lambda commune: normalize_text(commune.name))
    values: dict[str, object] = {"house": house or request.site.council(), "hotline": hotline}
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
        case, trouble = operations.take(request)
    except UserError as error:
        return page(request, refusal=error)
    due = slips.spoken(request.user.language, case["due"])
    slip = slips.slip_of(request.site.auth.settings, case["code"])
    slip["day"] = format_value(case["received_on"])
    return page(request, slip | {"due": due, "gist": gist(request.form.get("said", ""))}, trouble)


@json_errors
def greet(request: PageRequest) -> Response:
    """Return the token of this sign-in: the page may be older than it."""
    return json_response({"lines": [], "token": csrf_token(request.site, request.user)})


@json_errors
def save(request: PageRequest) -> Response:
    case, trouble = operations.take(request)
    told = trouble and error_message(request.user.language, trouble)
    saved = {"key": request.form.get("key"), "code": case["code"]}
    return json_response({"line": saved, "note": told})


@json_errors
def block(request: PageRequest) -> Response:
    """Return the deadlines of the coming days, and more codes if they are wanted."""
    with write(request.site.office) as connection:
        wanted = request.form.get("more")
        given = (
            slips.reserve_block(connection, request.session.person, request.now) if wanted else []
        )
    with request.site.office.connect() as connection:
        days = slips.deadlines(request, connection)
    result = [slips.slip_of(request.site.auth.settings, value) for value in given]
    return json_response({"slips": result, "days": days, "now": slips.milliseconds(request.now)})


@json_errors
def hint(request: PageRequest) -> Response:
    """The words come by POST, so that they stand in no log of addresses."""
    content, commune = (
        request.form.get("said", "")[:LONGEST_WORDS],
        parse_id(request.form.get("commune", "")),
    )
    cue, reach = kind_in(content), operations.line(request, "phone")
    kind = request.form.get("kind") or (cue.meaning if cue else "")
    with request.site.office.connect() as connection:
        villages = villages_of(connection, commune)
        alike = [
            _offered(request, row, content)
            for row in _alike(request, connection, commune, content, kind)
        ]
    reason = text(request.user.language, "counter.kind_from", words=cue.words) if cue else ""
    odd = sum(map(str.isdigit, reach)) > 4 and not normalize_phone(reach)
    payload = {"kind": cue and cue.meaning, "why": reason, "odd_phone": odd}
    more = {
        "villages": villages,
        "village": village_in(operations.line(request, "village"), villages),
    }
    return json_response({**payload, **more, "alike": alike})


def _alike(
    request: PageRequest, connection: Connection, commune: int, content: str, kind: str
) -> list[RowMapping]:
    """Only what is public is offered: a commune's clerk is none of the centre's staff."""
    recent = select(cases).filter_by(commune=commune, public=True).where(store.IS_OPEN)
    recent = recent.where(cases.c.received_on >= request.today - store.NEAR_DAYS)
    rows = connection.execute(recent.order_by(cases.c.received_on.desc()).limit(LOOKED_AT))
    village = normalize_text(operations.line(request, "village"))

    def score(row: RowMapping) -> int:
        there = bool(village) and village in normalize_text(row["village"])
        other = f"{row['title']}. {row['text']}"
        return likeness(content, other, same_kind=row["kind"] == kind, same_village=there)

    ranked = sorted(((score(row), row) for row in rows.mappings()), key=lambda entry: -entry[0])
    near = {row["id"]: row for _, row in ranked if not other_villages(village, row["village"])}
    texts = {id: screened_text(row) for id, row in near.items()}
    matches = rank_reports(request.site.auth.settings, content, texts)
    found = {match.id: near[match.id] for match in matches if match.likely}
    found |= {row["id"]: row for points, row in ranked if points}
    return list(found.values())[:OFFERED]


def _offered(request: PageRequest, row: RowMapping, content: str) -> dict[str, str]:
    people = text(request.user.language, "cases.people", count=row["people"])
    reason = reason_for(content, screened_text(row))
    why = reason.format(request.user.language) if any(reason) else ""
    message = joined(row["title"], row["village"], format_value(row["received_on"]), people, why)
    due = slips.spoken(request.user.language, row["due"]) if row["due"] >= request.today else ""
    return {"code": row["code"], "pairs": format_code(row["code"]), "told": message, "due": due}
